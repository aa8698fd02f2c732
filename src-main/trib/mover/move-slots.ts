import { readSettledKeys, strayCountOf } from '../node-keys.ts'
import { savingOnlyLibraries } from '../only-libraries.ts'
import type { StepContext } from '../operation/operation-context.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { slotsOf } from '../../shared/slots.ts'
import { moveMessages } from '../messages/move.ts'
import { replicasToWrite } from '../preflight/takes-writes.ts'
import { refuseThreadedWrites } from '../preflight/threaded-writes.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { reachable } from '../verify/holders.ts'
import { AtomicMover } from './atomic/atomic-mover.ts'
import { chooseWay } from './move-way.ts'
import { MsetexCalls } from './msetex-calls.ts'
import { countKeys } from './slot-commands.ts'
import { SlotMover } from './slot-mover.ts'
import { waitUntilReady, waitUntilWritable } from './wait-until-ready.ts'

/**
 * Moves slots with their keys: as a whole if both nodes can, else key by key. May be called again after a crash.
 * @throws TribRefusal
 */
export async function moveSlots(move: SlotMove, context: StepContext): Promise<void> {
  if (move.slots.length === 0) return
  if (context.moveRefusal !== undefined) throw context.moveRefusal
  const [source, target] = await Promise.all([context.nodes.get(move.sourceId), context.nodes.get(move.targetId)])
  if (!(await takesLastSlot(move, source))) return moveBetween(move, source, target, context)
  await refuseLosingStrays(source, context)
  await savingOnlyLibraries(
    source,
    () => otherPrimaries(source, context),
    context,
    () => moveBetween(move, source, target, context),
  )
}

async function moveBetween(move: SlotMove, source: TribNode, target: TribNode, context: StepContext): Promise<void> {
  await waitUntilReady(move, context)
  const { way, why } = await chooseWay(move, source, target, context.settings, context.keyByKey)
  if (way !== 'keys') {
    const outcome = await (await AtomicMover.prepare(move, context, way)).run()
    if (outcome === 'moved') return
    if (context.settings.migration === 'atomic')
      throw new TribRefusal('MOVE_FAILED', [moveMessages.notAtomic(outcome.refusal)])
    context.onEvent({
      kind: 'warning',
      text: moveMessages.fallsBackToKeys(source.name, target.name, outcome.refusal),
    })
    await refuseThreadedWrites(source)
  } else if (context.settings.migration === 'atomic')
    throw new TribRefusal('MOVE_FAILED', [moveMessages.notAtomic(why)])
  if (await needsReplicasToBegin(move, source, context)) await waitUntilWritable(source, context)
  const msetex = await MsetexCalls.at(source)
  await (await SlotMover.prepare(move, context)).run().finally(() => msetex.doubtUnrouted(context))
}

/** Whether a source that needs replicas to take writes is to give away keys. A resume must first bring open slots in order, so it doesn't wait. */
async function needsReplicasToBegin({ slots }: SlotMove, source: TribNode, { touched }: StepContext): Promise<boolean> {
  if (touched.length > 0 || (await replicasToWrite(source)) === undefined) return false
  return (await countKeys(source, slots)).some((count) => count > 0)
}

async function otherPrimaries(source: TribNode, { nodes }: StepContext): Promise<TribNode[]> {
  const members = await reachable(
    nodes,
    nodes.members.map(({ nodeId }) => nodeId),
  )
  return members.filter(({ node, myself }) => node !== source && myself.slotRanges.length > 0).map(({ node }) => node)
}

async function takesLastSlot(move: SlotMove, source: TribNode): Promise<boolean> {
  const leaving = new Set(move.slots)
  const owned = slotsOf((await source.view()).myself.slotRanges)
  return owned.length > 0 && owned.every((slot) => leaving.has(slot))
}

/**
 * Refuses to take the last slot from a primary that has keys of other slots. It would become a replica of the receiver
 * (cluster-allow-replica-migration) and drop everything it has, including keys of slots that it never served.
 * @throws TribRefusal NEEDS_FIX
 */
async function refuseLosingStrays(source: TribNode, context: StepContext): Promise<void> {
  const keys = await readSettledKeys(source, context)
  // Keys of slots that it imports would be lost as well.
  const strayCount = strayCountOf(keys, { ...keys.myself, importing: [] })
  if (strayCount === 0) return
  throw new TribRefusal('NEEDS_FIX', [moveMessages.straysLostWithLastSlot(source.name, strayCount)])
}
