import { createContext } from 'svelte'
import type { ErrorCode } from '../../../src-main/contract/errors.ts'
import type {
  ClientHabit,
  DrillListing,
  LossFault,
  Run,
  RunEngine,
  RunSettings,
} from '../../../src-main/contract/model.ts'
import type { Message } from '../../../src-main/shared/message.ts'
import type { Bridge } from '../../bridge.ts'
import { dueAction, isGoing, isOfKind, portsOf, type RunKind, type RunOf, type StepAction, withRun } from './runs.ts'
import type { Notices } from '../../ui/notices-state.svelte.ts'
import { recall, remember } from '../../app/remembered.ts'

export const DRILL_PAGES = ['drills', 'stopwatch', 'write-loss', 'resharding', 'gossip'] as const
export type DrillPage = (typeof DRILL_PAGES)[number]

interface Failure {
  readonly code: ErrorCode
  readonly message: Message
}

/** The drills that there are, what the next run is to be, and the runs so far. */
export class Drills {
  page = $state<DrillPage>(recall('drillPage', DRILL_PAGES) ?? 'drills')
  runs = $state.raw<readonly Run[]>([])
  builtIn = $state.raw<readonly DrillListing[]>([])
  loadFailure = $state.raw<Failure | undefined>(undefined)
  /** The drill from the user's file. */
  own = $state.raw<DrillListing | undefined>(undefined)
  /** Why the last file is no drill. */
  fileFailure = $state.raw<(Failure & { readonly name: string }) | undefined>(undefined)
  #chosen = $state.raw<DrillListing | undefined>(undefined)
  engine = $state<RunEngine>('embedded')
  isGuided = $state(true)
  application = $state({ isOn: false, port: 7300, healthUrl: '' })
  stopwatch = $state({ fault: 'kill' as 'kill' | 'pause' | 'cut', nodeTimeoutMs: 2000 })
  writeLoss = $state({
    fault: 'minority-cut' as LossFault,
    nodeTimeoutMs: 2000,
    waitReplicas: 0,
    minReplicasToWrite: 0,
  })
  resharding = $state({ slotCount: 2000, keyCount: 100_000, habit: 'learns' as ClientHabit })
  /** While a call is on its way, so that a double click does not make it twice. */
  isAsking = $state(false)
  /** An earlier run that the user looks at in place of the latest. */
  #shownId = $state<string | undefined>(undefined)
  readonly going = $derived(this.runs.find(isGoing))
  readonly #bridge: Bridge
  readonly #notices: Notices

  constructor(bridge: Bridge, notices: Notices) {
    this.#bridge = bridge
    this.#notices = notices
    bridge.on('drill.changed', (run) => (this.runs = withRun(this.runs, run)))
  }

  get chosen(): DrillListing | undefined {
    return this.#chosen ?? this.builtIn[0]
  }

  set chosen(listing: DrillListing) {
    this.#chosen = listing
  }

  async load(): Promise<void> {
    const [listed, runs] = await Promise.all([this.#bridge.call('drill.list', {}), this.#bridge.call('drill.runs', {})])
    this.loadFailure = listed.ok ? (runs.ok ? undefined : runs) : listed
    if (!listed.ok || !runs.ok) return
    this.builtIn = listed.value
    this.runs = runs.value
    const latest = runs.value.at(-1)
    if (latest !== undefined && isGoing(latest)) await this.#takeSettings(latest.settings)
  }

  turnTo(page: DrillPage): void {
    this.page = page
    remember('drillPage', page)
  }

  /** Shows a run on its page. */
  show({ runId, settings: { kind } }: Run): void {
    this.#shownId = runId
    this.turnTo(kind === 'drill' ? 'drills' : kind)
  }

  shown<K extends RunKind>(kind: K): RunOf<K> | undefined {
    const runs = this.runs.filter((run) => isOfKind(run, kind))
    return runs.find(({ runId }) => runId === this.#shownId) ?? runs.at(-1)
  }

  runIn(sandboxId: string | undefined): Run | undefined {
    return sandboxId === undefined ? undefined : this.runs.findLast((run) => run.sandboxId === sandboxId)
  }

  /** What a guided drill waits for in this sandbox. */
  dueAction(sandboxId: string | undefined): StepAction | undefined {
    return dueAction(this.runIn(sandboxId))
  }

  duePorts(sandboxId: string | undefined): readonly number[] {
    const action = this.dueAction(sandboxId)
    return action === undefined ? [] : portsOf(action)
  }

  async read(name: string, yaml: string): Promise<void> {
    const result = await this.#bridge.call('drill.read', { yaml })
    this.fileFailure = result.ok ? undefined : { ...result, name }
    if (result.ok) this.own = this.#chosen = result.value
  }

  async start(settings: RunSettings): Promise<void> {
    this.#shownId = undefined
    await this.#ask(async () => {
      const result = await this.#bridge.call('drill.start', settings)
      // News of it may have come before the answer.
      if (result.ok && !this.runs.some(({ runId }) => runId === result.value.runId))
        this.runs = withRun(this.runs, result.value)
      return result
    })
  }

  /** Does the step that a guided drill waits for. */
  act({ runId }: Run): Promise<void> {
    return this.#ask(() => this.#bridge.call('drill.act', { runId }))
  }

  /** Cancels a run if it is going on, and stops its sandbox. */
  async end({ runId }: Run): Promise<void> {
    const result = await this.#bridge.call('drill.end', { runId })
    if (!result.ok) this.#notices.fail(result)
  }

  async #ask(call: () => Promise<{ readonly ok: true } | ({ readonly ok: false } & Failure)>): Promise<void> {
    if (this.isAsking) return
    this.isAsking = true
    const result = await call()
    this.isAsking = false
    if (!result.ok) this.#notices.fail(result)
  }

  /** After a reload, the form says what is running. */
  async #takeSettings(settings: RunSettings): Promise<void> {
    this.engine = settings.engine
    if (settings.kind === 'stopwatch') this.stopwatch = { ...settings }
    else if (settings.kind === 'write-loss') this.writeLoss = { ...settings }
    else if (settings.kind === 'resharding') this.resharding = { ...settings }
    else {
      this.isGuided = settings.isGuided
      const { port = this.application.port, healthUrl = '' } = settings.application ?? {}
      this.application = { isOn: settings.application !== undefined, port, healthUrl }
      this.#chosen = this.builtIn.find(({ yaml }) => yaml === settings.yaml)
      if (this.#chosen === undefined) await this.read('', settings.yaml)
    }
  }
}

export const [getDrills, setDrills] = createContext<Drills>()
