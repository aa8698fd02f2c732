import { setTimeout as delay } from 'node:timers/promises'
import { sortedRanges } from '../../shared/slots.ts'
import { inEachDatabase } from '../databases.ts'
import { moveMessages } from '../messages/move.ts'
import type { StepContext } from '../operation/operation-context.ts'
import { presentPrimary } from '../operation/present-primary.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import type { TribNode } from '../trib-node.ts'
import { compareBusyKeys } from './busy-keys.ts'
import { dropLeftCopies, reopenAtSuccessor } from './copies.ts'
import { sendDoubledOn } from './doubled-keys.ts'
import { followSources } from './follow-source.ts'
import { countSelected } from './slot-commands.ts'
import { keysInSlots } from '../slot-keys.ts'

/** A restarted node is usually back within this time. */
const BACK_MS = 5000
const POLL_MS = 25
const SAY_AFTER_MS = 1000

/**
 * Call this when a move was cut off. Once both nodes answer again, or a replica has replaced the source, it leaves each key at only one of
 * them, and makes sure that clients find at the target what the source has handed over. Never throws: resume and rollback do the same.
 */
export async function clearUp(move: SlotMove, context: StepContext): Promise<void> {
  // An election takes longer than a restart. What it fails with is what has cut off the move.
  await presentPrimary(move.sourceId, context).catch(() => undefined)
  const [source, target] = [context.nodes.nameOf(move.sourceId), context.nodes.nameOf(move.targetId)]
  const waitingText = `${source} and ${target} may both have the last keys, or clients may find them at neither. Waiting until both answer.`
  const isCleared = await clearInTime(move, context, waitingText)
  // The source goes on sending clients to a target that has become a replica.
  if (!isCleared || (await presentPrimary(move.targetId, context, 0).catch(() => undefined)) !== move.targetId)
    context.onEvent({ kind: 'warning', text: moveMessages.notClearedUp(source, target) })
}

async function clearInTime(move: SlotMove, context: StepContext, waitingText: string): Promise<boolean> {
  const startedAt = performance.now()
  let isSaid = false
  while (!(await clearOnce(move, context).catch(() => false))) {
    const elapsedMs = Math.round(performance.now() - startedAt)
    if (elapsedMs > BACK_MS || context.signal?.aborted === true) return false
    if (elapsedMs > SAY_AFTER_MS && !isSaid) {
      isSaid = true
      context.onEvent({ kind: 'waiting', text: waitingText, elapsedMs })
    }
    await delay(POLL_MS)
  }
  return true
}

/** @returns false while a node can't say what it has */
async function clearOnce(planned: SlotMove, context: StepContext): Promise<boolean> {
  const presentId = await presentPrimary(planned.sourceId, context, 0)
  // A source that gave away its last slot has become a replica of the target.
  const isReplaced = presentId !== planned.sourceId && presentId !== planned.targetId
  const move = isReplaced ? { ...planned, sourceId: presentId } : planned
  if (isReplaced) await followSources(move.targetId, context)
  const [source, target] = (await context.nodes.all([move.sourceId, move.targetId])) as [TribNode, TribNode]
  // A node that is loading, or that takes the cluster for down, answers no question about keys.
  for (const { info } of [await source.view(), await target.view()])
    if (info.get('cluster_state') !== 'ok') return false
  await dropLeftCopies(move, context)
  if (isReplaced) await reopenAtSuccessor(move, { ...context, touched: sortedRanges(move.slots) })
  else await settleDoubledKeys(move, source, target, context)
  return true
}

/**
 * MIGRATE deletes a key at the source once the target has confirmed it. If that reply was lost, both nodes have the key. Nobody notices
 * until a client deletes it at the source: later clients are redirected to the target, where the key still exists.
 */
async function settleDoubledKeys(
  { slots, targetId }: SlotMove,
  source: TribNode,
  target: TribNode,
  context: StepContext,
): Promise<void> {
  const { myself } = await source.view()
  const moving = new Set(slots)
  const open = myself.migrating.flatMap(({ slot }) => (moving.has(slot) ? [slot] : []))
  for (const holder of await inEachDatabase(target)) {
    const counts = await countSelected(holder, open)
    const taken = open.filter((_, i) => counts[i]! > 0)
    const keys = await keysInSlots(
      holder,
      taken,
      taken.map((slot) => counts[open.indexOf(slot)]!),
    )
    const owner = await source.inDatabase(holder.database)
    // If the values differ, only the user can say which one stays.
    const { same } = await compareBusyKeys(owner, holder, keys.flat())
    await sendDoubledOn(same, { source: owner, target: holder, targetId }, context)
  }
}
