import { ReplyError } from '../reply-error.ts'
import type { Sandbox } from './sandbox.ts'
import type { ScriptRun } from './script-run.ts'

/** Whether a script of EVAL or a function of a library is running. */
export type ScriptKind = 'eval' | 'function'

/**
 * A script that ran past busy-reply-threshold and now pauses from time to time. Until it ends, other clients are told BUSY, and only the
 * script itself touches the dataset (scriptInterrupt, processEventsWhileBlocked).
 */
export class BusyScript {
  readonly run: ScriptRun
  readonly kind: ScriptKind
  /** Set by the dispatcher: what remains to be done once the script has ended. */
  whenOver: (hasFailed: boolean) => void = () => undefined
  private readonly sandbox: Sandbox
  private putOff: (() => void)[] = []

  constructor(run: ScriptRun, kind: ScriptKind, sandbox: Sandbox) {
    this.run = run
    this.kind = kind
    this.sandbox = sandbox
  }

  /** What other clients are told (shared.slowevalerr, slowscripterr). */
  get refusal(): string {
    const kill = this.kind === 'eval' ? 'SCRIPT KILL' : 'FUNCTION KILL'
    return `BUSY Redis is busy running a script. You can only call ${kill} or SHUTDOWN NOSAVE.`
  }

  /** Runs a function once the script has ended. Several run in the order in which they were added. */
  afterwards(run: () => void): void {
    this.putOff.push(run)
  }

  /** SCRIPT KILL and FUNCTION KILL (scriptKill). @throws ReplyError if the script can't be killed. */
  kill(kind: ScriptKind): void {
    if (this.run.hasWritten) {
      throw new ReplyError(
        'UNKILLABLE Sorry the script already executed write commands against the dataset. You can either wait the script termination ' +
          'or kill the server in a hard way using the SHUTDOWN NOSAVE command.',
      )
    }
    if (kind !== this.kind) throw new ReplyError(this.refusal)
    this.sandbox.end(
      kind === 'eval' ? 'Script killed by user with SCRIPT KILL.' : 'Script killed by user with FUNCTION KILL.',
    )
  }

  /** The node stops: ends the script as soon as possible, without telling anybody. */
  abandon(): void {
    this.whenOver = () => undefined
    this.putOff = []
    this.sandbox.end('The node stopped.')
  }

  /** The script has ended: does everything that was postponed. */
  conclude(hasFailed: boolean): void {
    this.whenOver(hasFailed)
    for (const run of this.putOff) run()
  }
}
