import { randomUUID } from 'node:crypto'
import { setMaxListeners } from 'node:events'
import { isDeepStrictEqual } from 'node:util'
import { HOST } from '../sandbox/host.ts'
import { claimPort } from '../sandbox/port-claims.ts'
import type { SandboxOptions } from '../sandbox/options.ts'
import type { Sandbox } from '../sandbox/sandbox.ts'
import { errorText } from '../shared/error.ts'
import type { Run, RunReport, RunSettings } from './drill-data.ts'
import { playOf } from './plays.ts'
import type { Launch } from './stage/launch.ts'
import type { Play } from './stage/play.ts'
import { Stage } from './stage/stage.ts'

const TELL_EVERY_MS = 200

/** Where a rehearsal gets its sandbox. */
export interface Theatre {
  open(options: SandboxOptions): Promise<Sandbox>
  close(sandbox: Sandbox): Promise<void>
  readonly launch?: Launch | undefined
}

/** One run of a drill or an experiment, on a new sandbox. So no fault ever touches a key of the user's. */
export class Rehearsal {
  readonly runId = randomUUID()
  /** Resolves when the run is over, however it went. Its sandbox runs on until `end`. */
  readonly finished: Promise<Run>
  readonly #settings: RunSettings
  readonly #theatre: Theatre
  readonly #onChange: (run: Run) => void
  readonly #cancel = new AbortController()
  /** Dropped at the end, for it holds every write. */
  #play: Play | undefined
  #report: RunReport | undefined
  #sandbox: Sandbox | undefined
  #ending: Pick<Run, 'status' | 'reason'> | undefined
  #told: Run | undefined

  /** Starts at once. @throws BadDrill */
  constructor(settings: RunSettings, theatre: Theatre, onChange: (run: Run) => void = () => undefined) {
    this.#settings = settings
    this.#theatre = theatre
    this.#onChange = onChange
    // Each writer and each wait of the run listens to it.
    setMaxListeners(0, this.#cancel.signal)
    this.#play = playOf(settings)
    this.finished = this.#run(this.#play)
  }

  get run(): Run {
    const report = this.#report
    const state = this.#ending ?? { status: report === undefined ? 'starting' : 'running', reason: undefined }
    return {
      runId: this.runId,
      settings: this.#settings,
      ...state,
      sandboxId: this.#hasSandbox ? this.#sandbox?.sandboxId : undefined,
      report,
    }
  }

  get isOver(): boolean {
    return this.#ending !== undefined
  }

  /** Does the step that a guided drill waits for. @returns false if it waits for none */
  act(): boolean {
    return this.#play?.act?.() ?? false
  }

  /** Cancels the run if it is going on, and stops its sandbox. */
  async end(): Promise<void> {
    this.#cancel.abort()
    // A run that waits for a node ends sooner when the node is gone.
    await this.#closeSandbox()
    await this.finished
    await this.#closeSandbox()
    this.tell()
  }

  /** Reports the run if it has changed. */
  tell(): void {
    if (this.#sandbox !== undefined && !this.#hasSandbox) this.#cancel.abort()
    this.#report = this.#play?.report ?? this.#report
    const { run } = this
    if (!isDeepStrictEqual(run, this.#told)) this.#onChange((this.#told = run))
  }

  get #hasSandbox(): boolean {
    return this.#sandbox?.snapshot.status === 'ready'
  }

  async #closeSandbox(): Promise<void> {
    if (this.#sandbox !== undefined) await this.#theatre.close(this.#sandbox)
  }

  async #run(play: Play): Promise<Run> {
    const timer = setInterval(() => this.tell(), TELL_EVERY_MS)
    let stage: Stage | undefined
    const claims = await Promise.all((play.sparedPorts ?? []).map((port) => claimPort(HOST, port)))
    try {
      this.#sandbox = await this.#theatre.open({
        ...play.cluster,
        engine: this.#settings.engine,
        name: `drill-${this.runId.slice(0, 6)}`,
      })
      this.#cancel.signal.throwIfAborted()
      stage = new Stage(this.#sandbox, play.cluster.nodeTimeoutMs, this.#cancel.signal, this.#theatre.launch)
      await play.perform(stage)
      this.#ending = { status: 'done', reason: undefined }
    } catch (failure) {
      const isCancelled = this.#cancel.signal.aborted || (this.#sandbox !== undefined && !this.#hasSandbox)
      this.#ending = isCancelled
        ? { status: 'cancelled', reason: undefined }
        : { status: 'failed', reason: errorText(failure) }
    }
    // Ends whatever the play has left running.
    this.#cancel.abort()
    stage?.close()
    for (const release of claims) release?.()
    clearInterval(timer)
    this.tell()
    this.#play = undefined
    return this.run
  }
}
