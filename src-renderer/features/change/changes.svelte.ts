import { SvelteMap } from 'svelte/reactivity'
import { createContext } from 'svelte'
import type { CallAnswers, CallArgument } from '../../../src-main/contract/contract.ts'
import type { Result } from '../../../src-main/contract/errors.ts'
import type { ChangeInfo, KnownBackup, SourceLogin } from '../../../src-main/contract/trib.ts'
import type { Bridge } from '../../bridge.ts'
import { isUnderWay } from './change-progress.ts'
import { missingChoice } from './jobs.ts'

export type WantedChange = CallArgument<'trib.plan'>['wanted']
export type ChangeSettings = NonNullable<CallArgument<'trib.plan'>['settings']>
type Lists = CallAnswers['trib.changes']
type Plan = CallAnswers['trib.plan']

/** A change that the user is looking at before it is started. */
export interface ChangeDraft {
  readonly connectionId: string
  readonly wanted: WantedChange
  readonly settings: ChangeSettings
}

interface ChangeListener {
  /** A change ended while this page was open. */
  ended(change: ChangeInfo): void
  /** One that was to be taken back could not be. */
  failed(failure: Extract<Result<unknown>, { ok: false }>): void
}

const NONE: Lists = { changes: [], unfinished: [], ended: [] }
/** A plan takes a look at every node, so it waits until the user has chosen. */
const REVISE_AFTER_MS = 300

/** Changes of clusters: the one that is being planned, and those that run, ended or were left unfinished. */
export class Changes {
  draft = $state.raw<ChangeDraft | undefined>(undefined)
  /** The plan of the draft, or why there is none; undefined until the first answer. */
  plan = $state.raw<Result<Plan> | undefined>(undefined)
  /** The last plan that could be made. It stays in sight while other choices are planned, or refused. */
  lastPlan = $state.raw<Plan | undefined>(undefined)
  isPlanning = $state(false)
  /** The operation that the history shows. */
  shownId = $state<string | undefined>(undefined)
  readonly #lists = new SvelteMap<string, Lists>()
  /** Changes that are to be taken back as soon as they have stopped. */
  #turning: readonly string[] = []
  readonly #bridge: Bridge
  readonly #told: ChangeListener
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(bridge: Bridge, told: ChangeListener) {
    this.#bridge = bridge
    this.#told = told
    bridge.on('trib.changed', (change) => this.#take(change))
  }

  of(connectionId: string): Lists {
    return this.#lists.get(connectionId) ?? NONE
  }

  runningAt(connectionId: string): ChangeInfo | undefined {
    return this.of(connectionId).changes.find(isUnderWay)
  }

  /** All that run, at any cluster. */
  get running(): readonly ChangeInfo[] {
    return [...this.#lists.values()].flatMap(({ changes }) => changes.filter(isUnderWay))
  }

  async load(connectionId: string): Promise<void> {
    const result = await this.#bridge.call('trib.changes', { connectionId })
    if (result.ok) this.#lists.set(connectionId, result.value)
  }

  /** Plans a change. */
  async propose(connectionId: string, wanted: WantedChange, settings: ChangeSettings = {}): Promise<void> {
    this.drop()
    await this.#planFor({ connectionId, wanted, settings })
  }

  /** Plans the same change with other choices. The last plan stays in sight until the new one is there. */
  revise(wanted: WantedChange, settings: ChangeSettings): void {
    if (this.draft === undefined) return
    const draft = { ...this.draft, wanted, settings }
    this.draft = draft
    this.isPlanning = true
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => void this.#planFor(draft), REVISE_AFTER_MS)
  }

  async #planFor(draft: ChangeDraft): Promise<void> {
    const isComplete = missingChoice(draft.wanted) === undefined
    if (!isComplete) this.drop()
    this.draft = draft
    if (!isComplete) return
    this.isPlanning = true
    const plan = await this.#bridge.call('trib.plan', draft)
    // The user may have chosen otherwise, or closed the dialog.
    if (this.draft !== draft) return
    this.plan = plan
    if (plan.ok) this.lastPlan = plan.value
    this.isPlanning = false
  }

  drop(): void {
    clearTimeout(this.#timer)
    this.draft = this.plan = this.lastPlan = undefined
    this.isPlanning = false
  }

  /** Starts the plan that is shown. */
  async start(): Promise<Result<ChangeInfo> | undefined> {
    if (this.plan?.ok !== true || this.isPlanning) return undefined
    return this.#begun(await this.#bridge.call('trib.execute', { planId: this.plan.value.planId }))
  }

  stop(changeId: string): Promise<Result<null>> {
    return this.#bridge.call('trib.stop', { changeId })
  }

  /** @param keysPerSecond null for as fast as the nodes can */
  slow(changeId: string, keysPerSecond: number | null): Promise<Result<null>> {
    return this.#bridge.call('trib.slow', { changeId, keysPerSecond })
  }

  switchOver(changeId: string): Promise<Result<null>> {
    return this.#bridge.call('trib.switchOver', { changeId })
  }

  backups(): Promise<Result<readonly KnownBackup[]>> {
    return this.#bridge.call('trib.backups', {})
  }

  async finish(
    connectionId: string,
    operationId: string,
    how: 'resume' | 'rollback',
    login?: SourceLogin,
  ): Promise<Result<ChangeInfo>> {
    return this.#begun(await this.#bridge.call(`trib.${how}`, { connectionId, operationId, login }))
  }

  /** Stops a change at the next safe point, and then takes it back. */
  turnBack(changeId: string): Promise<Result<null>> {
    this.#turning = [...this.#turning, changeId]
    return this.stop(changeId)
  }

  /** What an operation did and sent, from a line on; of one that never began, what it printed. */
  async record(
    connectionId: string,
    of: { readonly operationId?: string | undefined; readonly changeId?: string | undefined },
    since: number,
  ): Promise<Result<{ readonly lines: readonly string[] }>> {
    if (of.operationId !== undefined)
      return this.#bridge.call('trib.record', { connectionId, operationId: of.operationId, since })
    const printed = await this.#bridge.call('trib.log', { changeId: of.changeId ?? '' })
    return printed.ok ? { ok: true, value: { lines: printed.value.lines.slice(since) } } : printed
  }

  #begun(result: Result<ChangeInfo>): Result<ChangeInfo> {
    if (result.ok) this.#take(result.value)
    return result
  }

  #take(change: ChangeInfo): void {
    const lists = this.of(change.connectionId)
    const others = lists.changes.filter(({ changeId }) => changeId !== change.changeId)
    // The answer to a start may come after the first events.
    const known = lists.changes.find(({ changeId }) => changeId === change.changeId)
    const newest = known !== undefined && known.status !== 'running' && change.status === 'running' ? known : change
    this.#lists.set(change.connectionId, {
      ...lists,
      changes: [newest, ...others].sort((a, b) => b.startedAtMs - a.startedAtMs),
    })
    if (isUnderWay(change) || (known !== undefined && !isUnderWay(known))) return
    // What is unfinished, and what has ended, is read from the journals.
    void this.load(change.connectionId)
    const isTurning = this.#turning.includes(change.changeId)
    this.#turning = this.#turning.filter((changeId) => changeId !== change.changeId)
    if (isTurning && change.status === 'stopped' && change.operationId !== undefined)
      void this.#takeBack(change.connectionId, change.operationId)
    else this.#told.ended(change)
  }

  async #takeBack(connectionId: string, operationId: string): Promise<void> {
    const result = await this.finish(connectionId, operationId, 'rollback')
    if (!result.ok) this.#told.failed(result)
  }
}

export const [getChanges, setChanges] = createContext<Changes>()
