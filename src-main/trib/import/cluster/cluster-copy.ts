import { setMaxListeners } from 'node:events'
import { GlobPattern } from '../../../engine/commands/arguments/glob-pattern.ts'
import { ask, wholeIn } from '../../../keys/bulk/ask.ts'
import { DraftNames, isDraft } from '../../../keys/bulk/draft.ts'
import { Mirror } from '../../../keys/mirror/mirror.ts'
import { OwnValues } from '../../../keys/mirror/own-values.ts'
import { KeyWalk, type KeyWalkOptions } from '../../../keys/walk/key-walk.ts'
import type { WalkProgress } from '../../../keys/walk/walk-data.ts'
import { replyBytes } from '../../../resp/reply-value.ts'
import { formatAddress } from '../../../shared/address.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import type { Message } from '../../../shared/message.ts'
import { bytesFromExact } from '../../../shared/quoting/exact-text.ts'
import { importMessages } from '../../messages/import.ts'
import { keySizes } from '../../mover/key-sizes.ts'
import { MoveMeter } from '../../mover/move-meter.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import { waitFor } from '../../operation/wait-joined.ts'
import type { ImportClusterStep } from '../../plan/step.ts'
import { refuseStopped, TribRefusal } from '../../refusal.ts'
import { FAILOVER_MS, whyOutdated } from './failover-wait.ts'
import type { ImportSide } from './open-side.ts'
import { SavedValues } from './saved-values.ts'
import { SideNodes } from './side-nodes.ts'
import { FEW_KEYS, shrunkCause, SourceWatch } from './source-watch.ts'
import { AcceptedLosses } from './accepted-losses.ts'
import { failureRefusal } from './failed-keys.ts'

export const KEYS_AT_ONCE = 1000
/** Their names are kept in memory. */
const MAX_FAILED_KEYS = 100_000
const RESHARD_MS = 24 * 3_600_000
const AT_REST_MS = 1000

export interface ImportSides {
  readonly source: ImportSide
  readonly target: ImportSide
}

/** Brings the chosen keys of a cluster to another one, all of them or those that are named. */
export class ClusterCopy {
  readonly mirror: Mirror
  readonly sourceWatch: SourceWatch
  readonly accepted: AcceptedLosses
  /** Keys of the target that the source lacks, and that are no copies. */
  otherCount = 0
  /** Without it, every copy is saved before it is replaced or deleted. */
  isSourceWhole = async (): Promise<boolean> => false
  readonly #step: ImportClusterStep
  readonly #sides: ImportSides
  readonly #context: StepContext
  readonly #saved: SavedValues
  readonly #sourceNodes: SideNodes
  readonly #pattern: GlobPattern
  /** For keys that have changed, which the throttle doesn't hold back. */
  readonly #changeMeter = new MoveMeter(() => undefined)
  /** By shard of the source, as last scanned. */
  #foundCounts = new Map<string | undefined, number>()
  #isFirst: boolean

  constructor(step: ImportClusterStep, sides: ImportSides, context: StepContext) {
    const signal = AbortSignal.any(context.signal === undefined ? [] : [context.signal])
    setMaxListeners(0, signal)
    this.#step = step
    this.#sides = sides
    this.#context = context
    this.#isFirst = context.touched.length === 0
    this.#saved = new SavedValues(sides.target, context)
    this.#sourceNodes = new SideNodes(sides.source)
    const own = new OwnValues(valuesPathOf(step))
    this.accepted = new AcceptedLosses(own, context.acceptsMissingKeys === true)
    this.sourceWatch = new SourceWatch(sides.source, step, context, this.accepted)
    this.#pattern = new GlobPattern(bytesFromExact(step.pattern || '*'))
    this.#changeMeter.memoryGuard = context.meter.memoryGuard
    this.mirror = new Mirror({
      sides: [sides.source.cluster, sides.target.cluster],
      own,
      drafts: new DraftNames(step.draftId),
      replaces: step.replace || context.settings.replace,
      signal,
      isSourceWhole: () => this.isSourceWhole(),
      save: (keys, whose) => this.#saved.save(keys, whose),
      onRefusedDumps: () => context.onEvent({ kind: 'note', text: importMessages.copiedByCommands }),
    })
  }

  /** Whether the target has no copies yet. */
  get isFirst(): boolean {
    return this.#isFirst
  }

  get keyCount(): number {
    return Math.max(
      0,
      [...this.#foundCounts.values()].reduce(
        (sum, count) => sum + count,
        this.mirror.addedCount - this.mirror.failures.size,
      ),
    )
  }

  isChosen(key: Bytes): boolean {
    return this.#pattern.matches(key) && !isDraft(key)
  }

  /** Goes through all keys of both sides, again if slots have moved meanwhile. @throws TribRefusal */
  async all(): Promise<void> {
    this.#saved.beginAnew()
    while (!(await this.#copyFromSource()) || !(await this.dropExtra())) await this.untilAtRest()
    if (!(await this.isSourceWhole())) await this.sourceWatch.refuseShrunk()
    await this.retry()
  }

  /** @returns the keys that were not equal @throws TribRefusal */
  async update(keys: readonly Bytes[], haveChanged: boolean): Promise<Bytes[]> {
    const differing: Bytes[] = []
    await this.#inPortions(keys, this.#changeMeter, async (some) => {
      differing.push(...(await this.mirror.update(some, haveChanged)))
    })
    return differing
  }

  retry(): Promise<Bytes[]> {
    return this.update([...this.mirror.failures.keys()], false)
  }

  /** Deletes the copies of keys that the source no longer has. @returns false if slots have moved meanwhile @throws TribRefusal */
  async dropExtra(): Promise<boolean> {
    const { source, target } = this.#sides
    const gone = new Map<string | undefined, Bytes[]>()
    this.otherCount = 0
    const { haveSlotsMoved } = await this.#walk(target, async (keys) => {
      const { copies, otherCount } = await this.mirror.extraAmong(keys)
      this.otherCount += otherCount
      for (const [shard, own] of Map.groupBy(copies, (key) => source.cluster.ownerOf(key)?.shard)) {
        if (!gone.has(shard)) gone.set(shard, [])
        await this.#refuseEmptied(shard, gone.get(shard)!.push(...own))
      }
    })
    await this.update([...gone.values()].flat(), true)
    return !haveSlotsMoved
  }

  /** @throws TribRefusal */
  untilAtRest(): Promise<void> {
    const clusters = [this.#sides.source.cluster, this.#sides.target.cluster]
    let before: string | undefined
    const lackOf = async (): Promise<Message | undefined> => {
      const why = (await Promise.all(clusters.map(whyOutdated))).find((each) => each !== undefined)
      if (why !== undefined) return why
      const topologies = clusters.map(({ topology }) => topology)
      const now = JSON.stringify(topologies.map(({ shards }) => shards.map(({ slotRanges }) => slotRanges)))
      const isOpen = topologies.some(({ nodes }) =>
        nodes.some((node) => node.migrating.length + node.importing.length > 0),
      )
      const isAtRest = now === before && !isOpen
      before = now
      return isAtRest ? undefined : importMessages.slotsMoving
    }
    return waitFor(this.#context, lackOf, RESHARD_MS, AT_REST_MS)
  }

  close(): void {
    this.mirror.close()
    this.#saved.close()
    this.#sourceNodes.close()
  }

  async #copyFromSource(): Promise<boolean> {
    const { source } = this.#sides
    const [meter, isFirst] = [this.#context.meter.again(), this.#isFirst]
    this.#isFirst = false
    this.#context.onEvent({ kind: 'step', text: importMessages.copyingCluster(source.name, isFirst) })
    meter.expect(0, this.keyCount || this.#step.keyCount)
    const { shards, haveSlotsMoved } = await this.#walk(source, (keys) =>
      this.#inPortions(
        [...new Set(keys)].filter((key) => !isDraft(key)),
        meter,
        (some) => (isFirst ? this.mirror.add(some) : this.mirror.update(some, false)),
      ),
    )
    this.#foundCounts = new Map(shards.map(({ node, foundCount }) => [node.shard, foundCount]))
    this.mirror.addedCount = 0
    return !haveSlotsMoved
  }

  async #walk({ cluster }: ImportSide, onKeys: KeyWalkOptions['onKeys']): Promise<WalkProgress> {
    await cluster.refreshTopology()
    const filter = { pattern: this.#step.pattern }
    const walk = new KeyWalk(cluster, { filter, speed: 'fast', retryTimeoutMs: FAILOVER_MS, onKeys })
    const { signal } = this.#context
    const stop = (): void => walk.stop()
    signal?.addEventListener('abort', stop)
    await walk.run().finally(() => signal?.removeEventListener('abort', stop))
    refuseStopped(signal)
    const { progress } = walk
    const failed = progress.shards.find(({ state }) => state !== 'done')
    if (failed !== undefined)
      throw new TribRefusal('COMMAND_FAILED', [
        importMessages.notScanned(formatAddress(failed.node), failed.failure ?? ''),
      ])
    return progress
  }

  async #inPortions(
    keys: readonly Bytes[],
    meter: MoveMeter,
    act: (some: readonly Bytes[]) => Promise<unknown>,
  ): Promise<void> {
    const { signal } = this.#context
    for (let at = 0; at < keys.length; at += KEYS_AT_ONCE) {
      for (const some of meter.portions(keys.slice(at, at + KEYS_AT_ONCE))) {
        await meter.admit(some.length, signal, () => this.#sizesOf(some))
        refuseStopped(signal)
        await act(some)
        refuseStopped(signal)
        meter.keysMoved(some.length)
        if (this.mirror.failures.size > MAX_FAILED_KEYS) throw failureRefusal(this.mirror.failures, false)
      }
    }
  }

  async #sizesOf(keys: readonly Bytes[]): Promise<number[]> {
    const answers = await this.#sourceNodes.atOwners(keys, keySizes)
    const sizes = new Map(
      answers.flatMap(([own, measured]) => own.map((key, index) => [key, measured[index]!] as const)),
    )
    return keys.map((key) => sizes.get(key) ?? 0)
  }

  /** A primary without a saved data set is empty after a restart. Then the target has the only copies. */
  async #refuseEmptied(shard: string | undefined, goneCount: number): Promise<void> {
    if (goneCount < FEW_KEYS || (await this.isSourceWhole())) return
    const { cluster } = this.#sides.source
    const primary = cluster.primaries.find((node) => node.shard === shard)
    // It may have lost its keys since the scan.
    const [size] = primary === undefined ? [] : await ask(cluster, primary, [['DBSIZE']])
    const leftCount = Math.min(this.#foundCounts.get(shard) ?? 0, wholeIn(replyBytes(size)) ?? 0)
    if (goneCount <= leftCount) return
    const name = primary === undefined ? this.#sides.source.name : formatAddress(primary)
    const slotRanges = cluster.topology.shards.find(({ letter }) => letter === shard)?.slotRanges ?? []
    this.accepted.refuse([shrunkCause(slotRanges)], [importMessages.shardShrank(name, leftCount, goneCount)])
  }
}

export function valuesPathOf({ recordPath }: ImportClusterStep): string {
  return `${recordPath}.values`
}
