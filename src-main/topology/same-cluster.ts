import type { ClusterNodeLine } from '../client/replies/nodes.ts'
import type { Shard, Topology } from './topology.ts'

type SlotRanges = Shard['slotRanges']

/** Who belongs to a cluster and who serves its slots, by one node's word. */
export interface Membership {
  readonly nodeIds: readonly string[]
  readonly owners: readonly { readonly primaryId: string; readonly slotRanges: SlotRanges }[]
}

export function membershipOfLines(lines: readonly ClusterNodeLine[]): Membership {
  return {
    nodeIds: lines.map(({ nodeId }) => nodeId),
    owners: lines
      .filter(({ slotRanges }) => slotRanges.length > 0)
      .map(({ nodeId, slotRanges }) => ({ primaryId: nodeId, slotRanges })),
  }
}

export function membershipOf({ nodes, shards }: Topology): Membership {
  return { nodeIds: nodes.map(({ nodeId }) => nodeId), owners: shards.filter(({ slotCount }) => slotCount > 0) }
}

/**
 * Whether a later view is of the same cluster. A shared node id doesn't show that, since a node that is removed keeps its id in the next
 * cluster. So a slot must still be served by its shard, or all slots have moved among nodes that were there before and still are.
 */
export function isSameCluster(before: Topology, now: Membership): boolean {
  const { nodeIds, owners } = membershipOf(before)
  const keepsSlot = before.shards.some(({ primaryId, replicaIds, slotRanges }) =>
    now.owners.some(
      (owner) =>
        (owner.primaryId === primaryId || replicaIds.includes(owner.primaryId)) &&
        overlap(owner.slotRanges, slotRanges),
    ),
  )
  return (
    keepsSlot ||
    owners.length === 0 ||
    (owners.every(({ primaryId }) => now.nodeIds.includes(primaryId)) &&
      now.owners.every(({ primaryId }) => nodeIds.includes(primaryId)))
  )
}

function overlap(some: SlotRanges, others: SlotRanges): boolean {
  return some.some(([first, last]) => others.some(([from, to]) => first <= to && from <= last))
}
