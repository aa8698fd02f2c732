import { cancelLeftMigrations } from '../mover/atomic/left-migrations.ts'
import { dropLeftCopies, reopenAtSuccessor } from '../mover/copies.ts'
import { followSources } from '../mover/follow-source.ts'
import { nameOwner } from '../mover/hearing.ts'
import { moveSlots as moveThem } from '../mover/move-slots.ts'
import { countKeys, isOnlyWithMasters, setSlots } from '../mover/slot-commands.ts'
import { SlotMover } from '../mover/slot-mover.ts'
import { failAfterSplits, type SplitKeys } from '../mover/split-keys.ts'
import { turnRound } from '../mover/turn-round.ts'
import { waitUntilReady } from '../mover/wait-until-ready.ts'
import type { StepContext, StepSpec } from '../operation/operation-context.ts'
import {
  type Ends,
  hasJoinedOtherShard,
  presentEnds,
  presentPrimary,
  refuseForeignSuccessors,
} from '../operation/present-primary.ts'
import { rangesOf, slotsOf, rangesText } from '../../shared/slots.ts'
import { stepMessages } from '../messages/step.ts'
import { tribMessages } from '../messages/trib.ts'
import type { MoveSlotsStep } from '../plan/step.ts'
import { checkRoom } from '../preflight/move-room.ts'
import { TribRefusal, type TribRefusalCode } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { becomePrimaryAgain, doubtSharedShardId } from './become-primary.ts'
import { returnReplicas } from './membership.ts'

/** Moves slots with all their keys while clients keep working. */
export const moveSlots: StepSpec<MoveSlotsStep> = {
  async perform(step, context) {
    const ends = await presentEnds(step, context)
    await refuseForeignSuccessors(step, ends, context)
    // A source that gave away its last slot has become a replica of the target.
    if (ends.sourceId === ends.targetId) return
    const slots = slotsOf(step.ranges)
    await cancelLeftMigrations(ends, context)
    await failAfterSplits(await clearKeys(step, ends, context), () => moveThem({ ...ends, slots }, context))
  },

  async lack({ targetId, ranges }, context) {
    const node = await context.nodes.get(await presentPrimary(targetId, context))
    const { myself } = await node.view()
    const owned = new Set(slotsOf(myself.slotRanges))
    const missing = slotsOf(ranges).find((slot) => !owned.has(slot))
    return missing === undefined ? undefined : stepMessages.slotNotServed(node.name, missing)
  },

  /**
   * A target that gives back its last slot loses the keys that it has of other slots. So by then it must have none of half-moved slots,
   * whichever step they belong to. This moves such slots on to it.
   */
  async settle(step, context) {
    const touched = slotsOf(context.touched)
    if (touched.length === 0 || (await hasJoinedOtherShard(step.targetId, context))) return false
    const ends = await presentEnds(step, context)
    if (ends.sourceId === ends.targetId || (await statesOf(touched, ends, context)).open.length === 0) return false
    await failAfterSplits(
      await clearMoves(step, ends, context),
      async () => void (await endMoves(touched, ends, context)),
    )
    return true
  },

  /** Moves back the slots that were moved. */
  async undo(step, context) {
    const touched = slotsOf(context.touched)
    if (touched.length === 0) return
    const present = await presentEnds(step, context)
    await refuseForeignSuccessors(step, present, context)
    // An earlier rollback has taken its last slot.
    if (await hasJoinedOtherShard(step.targetId, context))
      return doubtSlotsElsewhere(touched, { sourceId: present.sourceId, targetId: step.targetId }, context)
    // If the source has become a replica of the target, it is made a primary again below.
    const ends =
      present.sourceId === present.targetId ? { sourceId: step.sourceId, targetId: present.targetId } : present
    await failAfterSplits(await clearMoves(step, ends, context), () => moveBack(touched, ends, context))
    await doubtSlotsElsewhere(touched, ends, context)
  },
}

/** After a failover, or a move by somebody else, a third node may serve slots that were to go back. */
async function doubtSlotsElsewhere(
  touched: readonly number[],
  { sourceId, targetId }: Ends,
  { nodes, verification }: StepContext,
): Promise<void> {
  const { lines } = await (await nodes.get(sourceId)).view()
  const wanted = new Set(touched)
  for (const { nodeId, slotRanges } of lines.filter((line) => line.nodeId !== sourceId && line.nodeId !== targetId)) {
    const slots = slotsOf(slotRanges).filter((slot) => wanted.has(slot))
    if (slots.length > 0)
      verification?.doubt(
        stepMessages.slotsNotBack(rangesText(rangesOf(slots)), nodes.nameOf(sourceId), nodes.nameOf(nodeId)),
      )
  }
}

/** Ends the migrations, and clears the copies, that an earlier process has left. That may have been a rollback, which moves the other way. */
async function clearMoves(planned: Ends, ends: Ends, context: StepContext): Promise<SplitKeys[]> {
  const back = { sourceId: ends.targetId, targetId: ends.sourceId }
  await cancelLeftMigrations(ends, context)
  await cancelLeftMigrations(back, context)
  await followSources(back.targetId, context)
  const splits = await clearKeys(planned, ends, context)
  return ends.targetId === planned.targetId ? splits : [...splits, ...(await reopenAtSuccessor(back, context))]
}

/** Leaves each key of the open slots at one node only. */
async function clearKeys(planned: Ends, ends: Ends, context: StepContext): Promise<SplitKeys[]> {
  await followSources(ends.targetId, context)
  const splits = await dropLeftCopies(ends, context)
  const hasFailedOver = ends.sourceId !== planned.sourceId && context.touched.length > 0
  return hasFailedOver ? [...splits, ...(await reopenAtSuccessor(ends, context))] : splits
}

async function moveBack(touched: readonly number[], ends: Ends, context: StepContext): Promise<void> {
  const { moved, started } = await endMoves(touched, ends, context)
  await closeReturned(touched, await context.nodes.get(ends.targetId))
  const back = [...moved, ...started].sort((a, b) => a - b)
  if (back.length === 0) return
  // An earlier rollback may have been stopped when it had just reset the source.
  if ((await (await context.nodes.get(ends.sourceId)).view()).lines.length === 1)
    await becomePrimaryAgain(ends.sourceId, ends.targetId, context)
  await tellSource(moved, ends, context)
  await becomePrimaryAgain(ends.sourceId, ends.targetId, context)
  await moveThem({ sourceId: ends.targetId, targetId: ends.sourceId, slots: back }, context)
  await returnReplicas(ends.sourceId, ends.targetId, context)
  await doubtSharedShardId(ends.sourceId, ends.targetId, context)
}

/** A rollback may have been killed when the source had taken slots back, and before the target was told. Gossip leaves them open there. */
async function closeReturned(touched: readonly number[], target: TribNode): Promise<void> {
  const { myself } = await target.view()
  const [owned, wanted] = [new Set(slotsOf(myself.slotRanges)), new Set(touched)]
  const returned = myself.migrating.map(({ slot }) => slot).filter((slot) => wanted.has(slot) && !owned.has(slot))
  if (returned.length > 0 && myself.role !== 'replica') await setSlots(target, returned, ['STABLE'])
}

/**
 * Moves half-moved slots on to the target before they are moved back. Only in that direction can clients reach all their keys all the time
 * (an owner that is migrating a slot answers RESTORE of a key it lacks with ASK).
 * @returns the slots that the target owned before (`moved`), and those that it owns only now (`started`)
 */
async function endMoves(
  touched: readonly number[],
  ends: Ends,
  context: StepContext,
): Promise<{ readonly moved: readonly number[]; readonly started: readonly number[] }> {
  const { open, moved } = await statesOf(touched, ends, context)
  const started = await closeUnstarted(open, ends, context)
  await moveOn(started, ends, context)
  return { moved, started }
}

/** Why a half-moved slot can't be moved on, although all of it can go back. */
export const CANNOT_MOVE_ON: readonly TribRefusalCode[] = ['TARGET_REFUSES', 'BIG_KEYS']

/**
 * Moves half-moved slots on to the target. Slots that can't be moved on are turned round as they are, and so are those for which this had
 * begun already.
 */
async function moveOn(started: readonly number[], ends: Ends, context: StepContext): Promise<void> {
  const owned = new Set(slotsOf((await (await context.nodes.get(ends.sourceId)).view()).myself.slotRanges))
  await turnRound(
    started.filter((slot) => !owned.has(slot)),
    ends,
    context,
  )
  const slots = started.filter((slot) => owned.has(slot))
  if (slots.length === 0) return
  await waitUntilReady(ends, context)
  try {
    await refuseWithoutRoomForRest(slots, ends, context)
    await (await SlotMover.prepare({ ...ends, slots }, context)).run()
  } catch (error) {
    if (!(error instanceof TribRefusal) || !CANNOT_MOVE_ON.includes(error.code)) throw error
    await turnRound((await statesOf(slots, ends, context)).open, ends, context)
  }
}

/** The keys come straight back, so the target must neither evict nor fill up for them, whatever the move was allowed. */
async function refuseWithoutRoomForRest(slots: readonly number[], ends: Ends, context: StepContext): Promise<void> {
  const [source, target] = (await context.nodes.all([ends.sourceId, ends.targetId])) as [TribNode, TribNode]
  const settings = { ...context.settings, allowsEviction: false }
  await checkRoom(target, [{ source, target, targetReplicas: [], slots }], settings, context.signal)
}

/**
 * Tells the source that the target owns the slots, because a crash may have come before it heard of that. Otherwise it would take slots
 * that it gets back for its own all along, and keep them open.
 */
async function tellSource(
  slots: readonly number[],
  { sourceId, targetId }: Ends,
  { nodes }: StepContext,
): Promise<void> {
  const source = await nodes.get(sourceId)
  const errors = await nameOwner(source, slots, targetId)
  const failed = errors.find((error) => error !== undefined && !isOnlyWithMasters(error))
  if (failed !== undefined)
    throw new TribRefusal('MOVE_FAILED', [tribMessages.replied(source.name, 'CLUSTER SETSLOT', failed)])
}

interface SlotStates {
  /** Open at either node, and not owned by the target. */
  readonly open: readonly number[]
  /** Owned by the target, by its own word. */
  readonly moved: readonly number[]
}

async function statesOf(
  touched: readonly number[],
  { sourceId, targetId }: Ends,
  { nodes }: StepContext,
): Promise<SlotStates> {
  const [source, target] = await nodes.all([sourceId, targetId])
  const [sourceView, targetView] = await Promise.all([source!.view(), target!.view()])
  const owned = new Set(slotsOf(targetView.myself.slotRanges))
  const openSlots = new Set([...sourceView.myself.migrating, ...targetView.myself.importing].map(({ slot }) => slot))
  return {
    moved: touched.filter((slot) => owned.has(slot)),
    open: touched.filter((slot) => !owned.has(slot) && openSlots.has(slot)),
  }
}

/**
 * Closes the slots that only the target had opened: the source has all their keys. A slot that the source has opened, too, stays open, even
 * if the target has no key of it yet: a client may be creating one there at this moment, and would not find it afterwards.
 * @returns the slots that stay open
 */
async function closeUnstarted(
  open: readonly number[],
  { sourceId, targetId }: Ends,
  context: StepContext,
): Promise<number[]> {
  const [source, target] = (await context.nodes.all([sourceId, targetId])) as [TribNode, TribNode]
  const { myself } = await source.view()
  const [owned, migrating] = [new Set(slotsOf(myself.slotRanges)), new Set(myself.migrating.map(({ slot }) => slot))]
  const counts = await countKeys(target, open)
  const unstarted = new Set(open.filter((slot, i) => owned.has(slot) && !migrating.has(slot) && counts[i] === 0))
  await setSlots(target, [...unstarted], ['STABLE'])
  return open.filter((slot) => !unstarted.has(slot))
}
