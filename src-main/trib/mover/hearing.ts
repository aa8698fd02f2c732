import { setTimeout as delay } from 'node:timers/promises'
import { serverFacts } from '../../client/server-facts.ts'
import { slotsOf } from '../../shared/slots.ts'
import type { TribNode } from '../trib-node.ts'
import { setSlots } from './slot-commands.ts'

/** How long gossip takes at most, if it works. */
const HEARD_MS = 2000
/** A new owner's packet usually arrives at once, so the pauses begin short. */
const FIRST_POLL_MS = 1
const LAST_POLL_MS = 20

/**
 * Waits until a node takes another one for the owner of these slots.
 * @returns false if it still doesn't when gossip should have told it
 * @throws ConnectFailure
 */
export async function hasHeard(
  node: TribNode,
  slots: readonly number[],
  ownerId: string,
  timeoutMs = HEARD_MS,
): Promise<boolean> {
  const endsAt = performance.now() + timeoutMs
  for (let pollMs = FIRST_POLL_MS; performance.now() < endsAt; pollMs = Math.min(pollMs * 2, LAST_POLL_MS)) {
    const owner = (await node.view()).lines.find(({ nodeId }) => nodeId === ownerId)
    const known = new Set(slotsOf(owner?.slotRanges ?? []))
    if (slots.every((slot) => known.has(slot))) return true
    await delay(Math.min(pollMs, Math.max(endsAt - performance.now(), 0)))
  }
  return false
}

/**
 * Tells a node who has just taken these slots. A server that keeps its doubts (`ServerFacts.keepsDoubts`) must not be told before it has
 * heard the new owner's claim: an older packet of that owner could still come, and would look as if it had given the slots up.
 * @returns the error of each slot, in order; undefined for those that went well
 * @throws TribRefusal, ConnectFailure
 */
export async function nameOwner(
  node: TribNode,
  slots: readonly number[],
  ownerId: string,
): ReturnType<typeof setSlots> {
  if ((await serverFacts(node)).keepsDoubts) await hasHeard(node, slots, ownerId)
  return setSlots(node, slots, ['NODE', ownerId])
}
