import { setTimeout as delay } from 'node:timers/promises'
import { replyItems } from '../../resp/reply-value.ts'
import type { StepContext } from '../operation/operation-context.ts'
import type { Ends } from '../operation/present-primary.ts'
import { slotsOf } from '../../shared/slots.ts'
import { TribRefusal } from '../refusal.ts'
import { serverFacts } from '../../client/server-facts.ts'
import { errorText } from '../../shared/error.ts'
import { moveMessages } from '../messages/move.ts'
import type { TribNode } from '../trib-node.ts'
import { nameOwner } from './hearing.ts'
import { waitForPongs } from './open-pings.ts'
import { LONG_TIMEOUT_MS, setSlot, setSlots } from './slot-commands.ts'

type Nodes = Pick<StepContext, 'nodes'>

/** A source that has just become a replica closes its connections, and may take a moment to answer again. */
const HEARD_MS = 15_000
const POLL_MS = 50
/** A ping that has no answer after this time was lost, or its node hangs. */
const PONG_MS = 5000

/**
 * Makes the target the owner of slots that it is importing.
 * @returns the error of each slot, in order; undefined for those that went well
 * @throws TribRefusal, ConnectFailure
 */
export async function takeSlots(
  target: TribNode,
  slots: readonly number[],
  targetId: string,
): ReturnType<typeof setSlots> {
  const { keepsDoubts, opensSlotsInScripts } = await serverFacts(target)
  const isOnePacket = slots.length > 1 && keepsDoubts && opensSlotsInScripts && (await mayRunTransactions(target))
  // A ping that is still on its way doesn't claim the slots. If the news of them overtook it, it would leave a doubt about them all.
  if (keepsDoubts && slots.length > 0) await waitForPongs(target, PONG_MS)
  const isTaken = isOnePacket && (await takeWithOnePacket(target, slots, targetId))
  return isTaken ? slots.map(() => undefined) : setSlots(target, slots, ['NODE', targetId])
}

/**
 * Tries an empty transaction. If MULTI were refused later, the commands behind it would run one by one. The target would then own slots
 * before it has raised its epoch, and a packet of the source could take them back with their keys.
 */
async function mayRunTransactions(node: TribNode): Promise<boolean> {
  return (await node.sendAll([['MULTI'], ['EXEC']], LONG_TIMEOUT_MS)).every(({ type }) => type !== 'error')
}

/**
 * A node that takes a slot which it is importing sends a packet to all others, and that packet doesn't claim the slots that come next. If it
 * arrives late, it leaves a doubt about them (`ServerFacts.keepsDoubts`). So all slots but the last are closed before they are taken. The last
 * one raises the epoch and announces them all. The transaction keeps out clients and packets in between.
 * @returns false if the server refuses any of it
 */
async function takeWithOnePacket(target: TribNode, slots: readonly number[], targetId: string): Promise<boolean> {
  const quiet = slots.slice(0, -1).flatMap((slot) => [setSlot(slot, ['STABLE']), setSlot(slot, ['NODE', targetId])])
  const replies = await target.sendAll(
    [['MULTI'], ...quiet, setSlot(slots.at(-1)!, ['NODE', targetId]), ['EXEC']],
    LONG_TIMEOUT_MS,
  )
  return replyItems(replies.at(-1))?.every(({ type }) => type !== 'error') ?? false
}

/**
 * Tells the source that slots belong to the target now. A source that has just lost its last slot becomes a replica of the target, and may
 * then answer in any way: "Please use SETSLOT only with masters", UNBLOCKED, NOREPLICAS, or by closing the connection. What counts is
 * whether it still claims the slots.
 * @throws TribRefusal, ConnectFailure
 */
export async function tellNewOwner(slots: readonly number[], ends: Ends, context: Nodes): Promise<void> {
  const failure = await failureToTell(slots, ends, context)
  if (failure === undefined || (await hasLet(slots, ends.sourceId, context))) return
  throw failure
}

async function failureToTell(
  slots: readonly number[],
  { sourceId, targetId }: Ends,
  { nodes }: Nodes,
): Promise<unknown> {
  try {
    const source = await nodes.get(sourceId)
    const errors = await nameOwner(source, slots, targetId)
    const at = errors.findIndex((error) => error !== undefined)
    return at === -1
      ? undefined
      : new TribRefusal('MOVE_FAILED', [moveMessages.slotChangeRefused(source.name, slots[at], errors[at])])
  } catch (error) {
    return error
  }
}

/**
 * Waits until the source has let go of the slots. Gossip tells it about the new owner, but doesn't close slots that were open when the
 * source was restarted.
 */
async function hasLet(slots: readonly number[], sourceId: string, { nodes }: Nodes): Promise<boolean> {
  const endsAt = performance.now() + HEARD_MS
  while (performance.now() < endsAt) {
    const open = await nodes
      .get(sourceId)
      .then((source) => closeUnowned(source, slots))
      .catch(() => undefined)
    if (open === 0) return true
    await delay(POLL_MS)
  }
  return false
}

/**
 * Closes slots that the source has lost.
 * @returns how many of the slots it still owns or, if none, how many it had open
 */
async function closeUnowned(source: TribNode, slots: readonly number[]): Promise<number> {
  const { myself } = await source.view()
  const wanted = new Set(slots)
  const owned = slotsOf(myself.slotRanges).filter((slot) => wanted.has(slot))
  const open = myself.migrating.filter(({ slot }) => wanted.has(slot)).map(({ slot }) => slot)
  // A replica accepts no SETSLOT, and has no slots of its own for which it could redirect clients.
  if (owned.length > 0 || open.length === 0 || myself.role === 'replica') return owned.length
  await setSlots(source, open, ['STABLE'])
  return open.length
}

/** Saves clients a redirect until gossip has spread the news. A node that can't be told will hear of it by gossip. */
export async function tellOthers(
  slots: readonly number[],
  { sourceId, targetId }: Ends,
  { nodes, onEvent }: StepContext,
): Promise<void> {
  const others = nodes.primaryIds.filter((nodeId) => nodeId !== sourceId && nodeId !== targetId)
  await Promise.all(
    others.map(async (nodeId) => {
      try {
        await nameOwner(await nodes.get(nodeId), slots, targetId)
      } catch (error) {
        const why = errorText(error)
        onEvent({
          kind: 'warning',
          text: moveMessages.nodeNotTold(nodes.nameOf(nodeId), slots.length, why),
        })
      }
    }),
  )
}
