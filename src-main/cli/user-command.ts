import { type ChildProcess, spawn, type StdioOptions } from 'node:child_process'
import { constants } from 'node:os'
import type { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { systemText } from '../client/connect-failure.ts'
import type { Environment } from '../sandbox/environment.ts'
import { ServerGuard } from '../sandbox/hosts/server-guard.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'

/** Between SIGTERM and SIGKILL. */
const GRACE_S = 5
const POLL_MS = 20
/** As in a shell. */
const NOT_FOUND_CODE = 127
const NOT_EXECUTABLE_CODE = 126
const SIGNAL_CODE_BASE = 128

export interface CommandEnd {
  readonly exitCode: number
  /** Why it did not start. */
  readonly failure?: string | undefined
}

export function exitCodeOf(signal: NodeJS.Signals): number {
  return SIGNAL_CODE_BASE + constants.signals[signal]
}

/** Ends the user's command and removes the sandbox's files if this process is killed. Open it before the sandbox, and close it after. */
export function openGuard(): ServerGuard {
  return new ServerGuard(GRACE_S, [process.execPath, process.argv[1]!, 'sandbox', 'clean'])
}

/** A command of the user's that runs beside a sandbox. No shell reads its words. */
export class UserCommand {
  readonly ended: Promise<CommandEnd>
  readonly #child: ChildProcess | undefined
  readonly #guard: ServerGuard
  /** Negative for its process group, with everything that it has started. */
  readonly #target: number | undefined

  /** @param usesTerminal it stays in this process's group, the only one that may read the terminal */
  constructor(
    [program, ...words]: readonly string[],
    options: { env: Environment; guard: ServerGuard; usesTerminal: boolean; stdio: StdioOptions },
  ) {
    const hasGroup = !options.usesTerminal && process.platform !== 'win32'
    this.#guard = options.guard
    let child: ChildProcess
    try {
      child = spawn(program!, words, {
        env: { ...options.env, ...options.guard.starting() },
        stdio: options.stdio,
        detached: hasGroup,
      })
    } catch (error) {
      this.ended = Promise.resolve(failedStart(program!, error as NodeJS.ErrnoException))
      return
    }
    this.#child = child
    this.#target = child.pid && (hasGroup ? -child.pid : child.pid)
    if (this.#target !== undefined) this.#guard.started(this.#target)
    this.ended = new Promise((resolve) => {
      child.once('exit', (code, signal) => resolve({ exitCode: code ?? exitCodeOf(signal!) }))
      child.once('error', (error) => resolve(failedStart(program!, error)))
    })
  }

  /** Those that are pipes. */
  get outputs(): Readable[] {
    return [this.#child?.stdout, this.#child?.stderr].flatMap((stream) => (stream ? [stream] : []))
  }

  /** @param signal 0 only looks @returns whether any of its processes was there */
  signal(signal: NodeJS.Signals | 0): boolean {
    if (this.#target === undefined) return false
    if (this.#target > 0) return this.#child!.kill(signal)
    try {
      return process.kill(this.#target, signal)
    } catch (error) {
      if (['ESRCH', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) return false
      throw error
    }
  }

  /** Ends it, and what it has left running. */
  async stop(): Promise<void> {
    this.signal('SIGTERM')
    const deadlineMs = performance.now() + GRACE_S * 1000
    while (this.signal(0) && performance.now() < deadlineMs) await sleep(POLL_MS)
    this.signal('SIGKILL')
    await this.ended
    if (this.#target !== undefined) this.#guard.ended(this.#target)
  }
}

function failedStart(program: string, error: NodeJS.ErrnoException): CommandEnd {
  if (program === '') return { exitCode: NOT_FOUND_CODE, failure: 'cannot run a command whose name is empty' }
  return {
    exitCode: error.code === 'ENOENT' ? NOT_FOUND_CODE : NOT_EXECUTABLE_CODE,
    failure: `cannot run ${safeLine(program)}: ${systemText(error)}`,
  }
}
