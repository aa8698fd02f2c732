import type { StepContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import type { Ends } from '../operation/present-primary.ts'
import { slotsOf } from '../../shared/slots.ts'
import type { TribNode } from '../trib-node.ts'
import { serverFacts } from '../../client/server-facts.ts'
import { moveMessages } from '../messages/move.ts'
import { waitForOldPackets } from './old-packets.ts'
import { LONG_TIMEOUT_MS, setEverySlot, setSlot } from './slot-commands.ts'

/**
 * Makes half-moved slots the target's, which then gives them back. This is the way out when the target's memory is full and the slots can't
 * be moved on. All keys stay where they are. Until gossip has spread the news, clients of these slots are redirected back and forth, but no
 * key is ever missing for them.
 *
 * The source drops its claim before the target makes its own, because a node that loses a slot to another's claim deletes its keys of it.
 * The source starts importing only when it has heard of the target's claim: Valkey 8 and later take an importing slot for their own as long
 * as the node they import from doesn't claim it.
 * @throws TribRefusal, ConnectFailure
 */
export async function turnRound(
  slots: readonly number[],
  { sourceId, targetId }: Ends,
  context: StepContext,
): Promise<void> {
  if (slots.length === 0) return
  const [source, target] = (await context.nodes.all([sourceId, targetId])) as [TribNode, TribNode]
  const owned = new Set(slotsOf((await source.view()).myself.slotRanges))
  const claimed = slots.filter((slot) => owned.has(slot))
  if (claimed.length > 0) await source.run(['CLUSTER', 'DELSLOTS', ...claimed.map(String)])
  // Otherwise it would remember that these slots were migrating, and open them again once it has them back.
  await setEverySlot(source, slots, ['STABLE'])
  await takeAndOpen(target, slots, { sourceId, targetId })
  await waitFor(context, async () => {
    const { lines } = await source.view()
    const heard = new Set(slotsOf(lines.find(({ nodeId }) => nodeId === targetId)?.slotRanges ?? []))
    return slots.every((slot) => heard.has(slot))
      ? undefined
      : moveMessages.newOwnerUnknown(source.name, target.name, slots.length)
  })
  await waitForOldPackets({ importer: source, owner: target, ownerId: targetId }, context)
  await setEverySlot(source, slots, ['IMPORTING', targetId])
}

/**
 * Makes the target own each slot and opens it at once. If a client came between the two commands, it would be told that keys which are
 * still at the source don't exist. A transaction keeps clients out. Valkey 8 and later can't run these commands in one, so there each slot
 * gets both in a row, and the gap lasts only until a replica has answered.
 */
async function takeAndOpen(target: TribNode, slots: readonly number[], ends: Ends): Promise<void> {
  const { opensSlotsInScripts } = await serverFacts(target)
  // The first one goes alone, to see whether the replicas respond.
  for (const some of [slots.slice(0, 1), slots.slice(1)]) {
    const both = some.flatMap((slot) => [
      setSlot(slot, ['NODE', ends.targetId]),
      setSlot(slot, ['MIGRATING', ends.sourceId]),
    ])
    if (both.length > 0)
      await target.sendAll(opensSlotsInScripts ? [['MULTI'], ...both, ['EXEC']] : both, LONG_TIMEOUT_MS)
    const refused = await notTurned(target, some)
    // Tried once more, so that a refusal comes in the server's own words.
    await setEverySlot(target, refused, ['NODE', ends.targetId])
    await setEverySlot(target, refused, ['MIGRATING', ends.sourceId])
  }
}

async function notTurned(target: TribNode, slots: readonly number[]): Promise<number[]> {
  const { myself } = await target.view()
  const owned = new Set(slotsOf(myself.slotRanges))
  const migrating = new Set(myself.migrating.map(({ slot }) => slot))
  return slots.filter((slot) => !owned.has(slot) || !migrating.has(slot))
}
