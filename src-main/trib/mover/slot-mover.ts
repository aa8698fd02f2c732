import type { NodeAddress } from '../../shared/address.ts'
import type { CopiedSlots } from '../operation/journal-record.ts'
import type { StepContext } from '../operation/operation-context.ts'
import { sortedRanges } from '../../shared/slots.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { TribRefusal, type TribRefusalCode } from '../refusal.ts'
import { serverFacts } from '../../client/server-facts.ts'
import type { TribNode } from '../trib-node.ts'
import { cancelDeadExports } from './atomic/dead-exports.ts'
import { BigKeyWatch, refuseBigKeys } from './big-keys.ts'
import { ChunkLimit } from './chunk-limit.ts'
import { clockDifferenceMs } from './clock-difference.ts'
import { clearUp } from './clear-up.ts'
import { doubtDeletions, formerHistoryOf, reopenForgotten } from './copies.ts'
import { FailoverGuard } from './failover-guard.ts'
import { tellNewOwner, tellOthers } from './hand-over.ts'
import { migrationAddress, refuseOldAuthentication } from './migration-address.ts'
import { waitForOldPackets } from './old-packets.ts'
import { chunksOf, ChunkSize, type SlotChunk } from './slot-chunks.ts'
import { countKeys, firstKeysInSlots } from './slot-commands.ts'
import { SlotCopier } from './slot-copier.ts'
import { SlotEmptier } from './slot-emptier.ts'
import { SlotSizes } from './slot-sizes.ts'
import { SlotStates } from './slot-states.ts'
import { isStop, stoppedAtSafePoint, stoppedMove } from './stopping.ts'
import { refuseFullTarget, tryTarget } from './target-probe.ts'
import { SourceGuard } from './source-guard.ts'
import { MAX_COPIED_BYTES } from './worth-copying.ts'

/** Reasons for which a move ends although each node has said what became of all keys. Then there is nothing to clear up. */
const ANSWERED: readonly TribRefusalCode[] = ['BIG_KEYS', 'BUSY_KEYS', 'TARGET_REFUSES']

interface BegunChunk {
  readonly chunk: SlotChunk
  /** Slots that the target owns already. */
  readonly owned: ReadonlySet<number>
  /** Slots that are open at the source, because their keys have been copied. */
  readonly opened: ReadonlySet<number>
  readonly importMs: number
}

/**
 * Moves slots with their keys from one primary to another while clients keep working: opens some slots, moves their keys, hands them over,
 * and goes on with the next. It goes by the current state of each slot, so it may be called again after a crash.
 */
export class SlotMover {
  private readonly move: SlotMove
  private readonly context: StepContext
  private readonly source: TribNode
  private readonly target: TribNode
  private readonly states: SlotStates
  private readonly sizes: SlotSizes
  private readonly emptier: SlotEmptier
  /** Undefined if the user set a batch size for MIGRATE, or if the nodes' clocks can't be compared. */
  private readonly copier: SlotCopier | undefined
  private readonly guard: FailoverGuard
  private readonly sourceGuard: SourceGuard
  private readonly chunkSize = new ChunkSize()
  private isTargetTried = false
  /** What tells a later process whether the two nodes were restarted or have failed over. */
  private marks: Pick<CopiedSlots, 'ownerRun' | 'ownerEpoch' | 'holderHistory'>
  /** Slots that were partly moved before this began. */
  private halfMoved = new Set<number>()
  /** Slots of which the target may have copies that nobody can see. */
  private copied: readonly number[] = []
  private readonly unanswered = new Set<number>()
  /** Tells the other primaries about the previous chunk while the current one moves. */
  private telling: Promise<void> = Promise.resolve()
  private finishing: Promise<void> = Promise.resolve()

  private constructor(
    move: SlotMove,
    context: StepContext,
    source: TribNode,
    target: TribNode,
    facts: {
      readonly targetAddress: NodeAddress
      readonly guard: FailoverGuard
      readonly sourceGuard: SourceGuard
      readonly sourceRun: string | undefined
      readonly targetHistory: string | undefined
      readonly clockDifferenceMs: number | undefined
    },
  ) {
    // A slot that is named twice would be copied twice at the same time.
    this.move = { ...move, slots: [...new Set(move.slots)] }
    this.context = context
    this.source = source
    this.target = target
    this.states = new SlotStates(source, target, move, context.signal)
    this.sizes = new SlotSizes(source, move.slots, () => this.endIfStopped())
    this.emptier = new SlotEmptier({ source, target, targetAddress: facts.targetAddress }, context)
    this.guard = facts.guard
    this.sourceGuard = facts.sourceGuard
    this.marks = { ownerRun: facts.sourceRun, holderHistory: facts.targetHistory }
    const { onEvent, settings } = context
    this.copier =
      settings.batchKeys === undefined && facts.clockDifferenceMs !== undefined
        ? new SlotCopier(
            {
              source,
              target,
              targetId: move.targetId,
              guard: facts.guard,
              onEvent,
              clockDifferenceMs: facts.clockDifferenceMs,
              onUnanswered: (slot) => this.unanswered.add(slot),
            },
            context,
          )
        : undefined
  }

  /** @throws TribRefusal if the nodes can't do it, before anything has changed */
  static async prepare(move: SlotMove, context: StepContext): Promise<SlotMover> {
    const [source, target] = await Promise.all([context.nodes.get(move.sourceId), context.nodes.get(move.targetId)])
    await refuseOldAuthentication(source, context.access.credentials)
    await Promise.all([cancelDeadExports(source, target, move.slots), cancelDeadExports(target, source, move.slots)])
    await waitForOldPackets({ importer: target, owner: source, ownerId: move.sourceId }, context)
    const [targetAddress, { runId }, differenceMs] = await Promise.all([
      migrationAddress(source, target, move.targetId, context.access.credentials),
      serverFacts(source),
      clockDifferenceMs(source, target),
    ])
    return new SlotMover(move, context, source, target, {
      targetAddress,
      guard: await FailoverGuard.of(target, context),
      sourceGuard: await SourceGuard.of(source, move, context),
      targetHistory: await formerHistoryOf(target),
      sourceRun: runId,
      clockDifferenceMs: differenceMs,
    })
  }

  /** @throws TribRefusal; whatever the reason, the journal knows which slots were touched */
  async run(): Promise<void> {
    try {
      await this.moveAll()
      await this.guard.finish()
    } catch (error) {
      if (isStop(error)) throw await stoppedMove(this.move, this.source, this.target)
      if (!isAnswered(error)) await this.clearUp()
      throw error
    }
  }

  private async clearUp(): Promise<void> {
    const { targetId } = this.move
    const [ranges, unanswered] = [sortedRanges(this.copied), sortedRanges(this.unanswered)]
    if (unanswered.length > 0) this.context.touch([...this.copied], { copiesAt: targetId, ...this.marks, unanswered })
    await clearUp(this.move, { ...this.context, copied: { nodeId: targetId, ranges, ...this.marks, unanswered } })
  }

  private async moveAll(): Promise<void> {
    const [counts] = await Promise.all([countKeys(this.source, this.move.slots), this.findHalfMoved()])
    this.context.meter.expect(
      counts.length,
      counts.reduce((sum, count) => sum + count, 0),
    )
    // Only now may the target be a primary that evicts, as in a rollback. That decides how keys go.
    await this.context.meter.memoryGuard?.newEviction(this.target.name)
    const limit = await ChunkLimit.of(this.target, this.context)
    this.chunkSize.mostSlots = await limit.read()
    try {
      for (const chunk of chunksOf(
        this.move.slots,
        counts,
        this.chunkSize,
        () => this.context.meter.mostKeysPerSecond,
      )) {
        await this.endIfStopped()
        const begun = await this.begin(chunk)
        await this.takeTurn(begun)
        this.finishing = this.finish(begun)
        // Its failure is thrown with the next chunk, of which no more keys must leave the source until then.
        this.finishing.catch(() => this.copier?.stop())
        this.chunkSize.mostSlots = await limit.read()
      }
      await this.finishing
      await this.endIfStopped()
    } finally {
      await this.finishing.catch(() => undefined)
      await this.telling
    }
  }

  private async endIfStopped(): Promise<void> {
    if (this.context.signal?.aborted !== true) return
    await this.finishing
    throw stoppedAtSafePoint()
  }

  /** Waits for the chunk before. If that fails, or the operation is stopped, this one must not stay open. */
  private async takeTurn(begun: BegunChunk): Promise<void> {
    try {
      await this.finishing
      await this.endIfStopped()
    } catch (error) {
      if (error instanceof TribRefusal) await this.backOut(begun)
      throw error
    }
  }

  /**
   * Finds half-moved slots. What the target has of them, or may get from clients at any moment, are the keys themselves. Nobody may take
   * them for copies later.
   */
  private async findHalfMoved(): Promise<void> {
    const { myself } = await this.source.view()
    this.halfMoved = new Set(myself.migrating.map(({ slot }) => slot))
    this.marks = { ...this.marks, ownerEpoch: String(myself.configEpoch) }
  }

  /**
   * Notes the slots of which the target has no key: whatever it gets of them from now on are copies. It must be importing them, because
   * Redis 8.4 and later hide stray keys until then.
   */
  private async noteCopies(slots: readonly number[], owned: ReadonlySet<number>): Promise<void> {
    const counts = await countKeys(this.target, slots)
    const unexpected = slots.filter((slot, i) => counts[i]! > 0 && !this.halfMoved.has(slot))
    // Whatever has left these keys there, the source has served their slots without them.
    doubtDeletions(
      unexpected.filter((slot) => !owned.has(slot)),
      this.source,
      this.context,
    )
    for (const slot of unexpected) this.halfMoved.add(slot)
    this.copied = slots.filter((slot) => !this.halfMoved.has(slot))
    if (this.copied.length > 0) this.context.touch(this.copied, { copiesAt: this.move.targetId, ...this.marks })
  }

  /** Does everything that comes before the source redirects clients, and opens those slots that can be copied. */
  private async begin(chunk: SlotChunk): Promise<BegunChunk> {
    const { slots, counts } = chunk
    this.copied = []
    this.context.touch(slots)
    // The source's data may have grown since the move began.
    const watch = await BigKeyWatch.of(this.source)
    const large = await this.refuseBig(slots, watch)
    const startedAt = performance.now()
    const owned = await this.states.import(slots, this.halfMoved)
    const begun = { chunk, owned, opened: new Set<number>(), importMs: performance.now() - startedAt }
    try {
      await this.noteCopies(slots, owned)
      await this.copier?.copy(
        slots.flatMap((slot, i) =>
          owned.has(slot) || large.has(slot) || this.halfMoved.has(slot) ? [] : [{ slot, keyCount: counts[i]! }],
        ),
        begun.opened,
        watch.isNeeded ? MAX_COPIED_BYTES : watch.usedBytes,
      )
      this.context.noteOpened(this.copied)
      await this.tryTarget(slots.filter((slot, i) => counts[i]! > 0 && !owned.has(slot) && !begun.opened.has(slot)))
    } catch (error) {
      if (error instanceof TribRefusal) await this.backOut(begun)
      throw error
    }
    return begun
  }

  /** Done for each chunk that goes by MIGRATE, because the target's memory may fill up meanwhile. */
  private async tryTarget(slots: readonly number[]): Promise<void> {
    const [slot] = slots
    // Where a node evicts, it would do so for a large probe. The memory guard watches the room there.
    if (slot === undefined || this.context.meter.memoryGuard?.hasEvictingNode === true) return
    if (this.isTargetTried) return refuseFullTarget(this.target, slot)
    const [keys = []] = await firstKeysInSlots(this.source, [slot], [1])
    if (keys[0] === undefined) return
    await tryTarget(this.source, this.target, slot, keys[0])
    this.isTargetTried = true
  }

  /**
   * Called when a chunk can't go on. Hands over the slots whose keys the target has already, and closes the others. Only slots that were
   * half moved before stay open, because the source redirects clients to the target for some of their keys.
   */
  private async backOut(begun: BegunChunk): Promise<void> {
    const {
      chunk: { slots },
      owned,
      opened,
    } = begun
    const halfMoved = new Set((await this.source.view()).myself.migrating.map(({ slot }) => slot))
    await this.states.closeUnused(slots.filter((slot) => !owned.has(slot) && !opened.has(slot) && !halfMoved.has(slot)))
    const finishOpened = (): Promise<void> =>
      this.finishSome(
        begun,
        slots.filter((slot) => opened.has(slot)),
      )
    const [before] = await Promise.allSettled([this.finishing])
    if (before.status === 'fulfilled') return finishOpened()
    // The earlier failure is the one to report. Whatever stays open is in the journal.
    if (before.reason instanceof TribRefusal) await Promise.allSettled([finishOpened()])
    throw before.reason
  }

  /** Finishes those slots of the chunk that the source has opened. */
  private async finishSome(begun: BegunChunk, opened: readonly number[]): Promise<void> {
    if (opened.length === 0) return
    const { slots, counts } = begun.chunk
    await this.finish({
      ...begun,
      opened: new Set(opened),
      chunk: { slots: opened, counts: opened.map((slot) => counts[slots.indexOf(slot)]!) },
    })
  }

  /** Moves the keys that are left and hands the slots over. Runs while the next chunk is begun. */
  private async finish(begun: BegunChunk): Promise<void> {
    const {
      chunk: { slots, counts },
      owned,
      opened,
      importMs,
    } = begun
    const startedAt = performance.now()
    const refused = await this.states.migrate(slots.filter((slot) => !owned.has(slot) && !opened.has(slot)))
    if (refused !== undefined) {
      await this.finishSome(
        begun,
        slots.filter((slot) => !refused.slots.has(slot)),
      )
      throw refused.refusal
    }
    const openedAt = performance.now()
    const ours = slots.filter((slot) => !owned.has(slot))
    const reopen = (): Promise<boolean> => reopenForgotten(this.source, { ...this.move, slots: ours }, this.context)
    await this.emptier.empty(slots, reopen).catch(async (error: unknown) => {
      if (isStop(error) || isAnswered(error)) await reopen()
      if (isStop(error)) await this.finishEmptied(begun)
      throw error
    })
    const movedAt = performance.now()
    await this.handOver(ours, slots)
    this.chunkSize.learn(slots.length, performance.now() - movedAt + openedAt - startedAt + importMs)
    slots.forEach((slot, i) => {
      this.context.meter.slotMoved()
      this.context.onEvent({
        kind: 'slot-moved',
        slot,
        source: this.source.name,
        target: this.target.name,
        keyCount: counts[i]!,
      })
    })
    await this.context.verification?.afterBatch({ ...this.move, slots })
  }

  /** Hands over the slots of the chunk that have no key left at the source. */
  private async finishEmptied(begun: BegunChunk): Promise<void> {
    const { slots } = begun.chunk
    const left = await countKeys(this.source, slots)
    await this.finishSome(
      begun,
      slots.filter((_, i) => left[i] === 0),
    )
  }

  /**
   * Looks for big keys before the slots are opened, so that a refusal leaves nothing behind.
   * @returns the slots that are too large to be copied
   */
  private async refuseBig(slots: readonly number[], watch: BigKeyWatch): Promise<ReadonlySet<number>> {
    if (!watch.isNeeded) return new Set()
    const sizes = await this.sizes.of(slots, watch)
    const big = sizes.flatMap(([, { bigKeys }]) => bigKeys)
    if (big.length > 0 && !this.context.settings.moveBigKeys) throw refuseBigKeys(big, this.source.name)
    const chunkBytes = sizes.reduce((sum, [, { sizeBytes }]) => sum + sizeBytes, 0)
    if (chunkBytes > watch.limitBytes) for (const slot of slots) this.emptier.heavy.add(slot)
    return new Set(sizes.flatMap(([slot, { sizeBytes }]) => (sizeBytes > MAX_COPIED_BYTES ? [slot] : [])))
  }

  /**
   * The target is told first: it spreads the news, and if it crashes before that, the slot still has its old owner. If another node were
   * told first and the target crashed, the slot would have no owner, and clients would be redirected in circles (redis#7116).
   */
  private async handOver(ours: readonly number[], all: readonly number[]): Promise<void> {
    // A node that takes a slot raises its epoch. One that was replaced would win its whole shard back with that.
    await Promise.all([this.guard.confirm(), this.sourceGuard.confirm()])
    await this.states.take(ours)
    await tellNewOwner(all, this.move, this.context).finally(() => this.sourceGuard.confirmHandedOver(all))
    await this.telling
    this.telling = tellOthers(all, this.move, this.context)
  }
}

function isAnswered(error: unknown): boolean {
  return error instanceof TribRefusal && ANSWERED.includes(error.code)
}
