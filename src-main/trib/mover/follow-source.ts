import type { StepContext } from '../operation/operation-context.ts'
import { presentPrimary } from '../operation/present-primary.ts'
import { waitFor } from '../operation/wait-joined.ts'
import { slotsOf } from '../../shared/slots.ts'
import { stepMessages } from '../messages/step.ts'
import type { TribNode } from '../trib-node.ts'
import { setEverySlot } from './slot-commands.ts'

/**
 * Makes a node import its slots from the replicas that have taken the place of their primaries. It doesn't do so by itself: gossip leaves
 * importing slots alone, so the node knows no owner for them and says that the cluster is down, whichever slot it is asked for. Valkey 8
 * and later handle this themselves. Redis 6.2 also loses the owner if a source has failed over and back. This doesn't wait for a replica
 * that has yet to take over; callers that need one wait before.
 * @throws TribRefusal, ConnectFailure
 */
export async function followSources(importerId: string, context: StepContext): Promise<void> {
  const importer = await context.nodes.get(importerId)
  const { myself, lines } = await importer.view()
  const members = new Set(lines.map(({ nodeId }) => nodeId))
  const served = new Set(lines.flatMap(({ slotRanges }) => slotsOf(slotRanges)))
  for (const formerId of new Set(myself.importing.map(({ fromNodeId }) => fromNodeId))) {
    if (!members.has(formerId)) continue
    // A lost node must not hold up the slots of others. Its own slots are a case for fix.
    const sourceId = await presentPrimary(formerId, context, 0).catch(() => undefined)
    if (sourceId === undefined || sourceId === importerId) continue
    const slots = myself.importing.flatMap(({ slot, fromNodeId }) => (fromNodeId === formerId ? [slot] : []))
    const astray = sourceId === formerId ? slots.filter((slot) => !served.has(slot)) : slots
    if (astray.length > 0) await follow(importer, sourceId, astray, context)
  }
}

async function follow(
  importer: TribNode,
  sourceId: string,
  slots: readonly number[],
  context: StepContext,
): Promise<void> {
  const source = await context.nodes.get(sourceId)
  const owned = new Set(slotsOf((await source.view()).myself.slotRanges))
  const left = slots.filter((slot) => owned.has(slot))
  if (left.length === 0) return
  await waitFor(context, async () => {
    const isKnown = (await importer.view()).lines.some(({ nodeId, role }) => nodeId === sourceId && role === 'primary')
    return isKnown ? undefined : stepMessages.primaryUnknown(importer.name, source.name)
  })
  await setEverySlot(importer, left, ['NODE', sourceId])
  await setEverySlot(importer, left, ['IMPORTING', sourceId])
}
