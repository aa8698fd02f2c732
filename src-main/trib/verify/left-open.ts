import type { Message } from '../../shared/message.ts'
import { sortedRanges, rangesText } from '../../shared/slots.ts'
import { verifyMessages } from '../messages/verify.ts'
import type { ComparisonContext } from './comparison.ts'
import { reachable, shardMembers } from './holders.ts'
import type { VerifiedScope } from './scope.ts'

/** Warnings about slots of the operation's moves that are still open at a primary. */
export async function openSlotWarnings(
  { nodeIds, sampledSlots = [] }: VerifiedScope,
  { nodes }: ComparisonContext,
): Promise<Message[]> {
  const moved = new Set(sampledSlots)
  if (moved.size === 0) return []
  return (await reachable(nodes, shardMembers(nodes, nodeIds))).flatMap(({ node, myself }) => {
    const open = [...myself.importing, ...myself.migrating].map(({ slot }) => slot).filter((slot) => moved.has(slot))
    return myself.role === 'replica' || open.length === 0
      ? []
      : [verifyMessages.slotsLeftOpen(rangesText(sortedRanges(open)), node.name)]
  })
}
