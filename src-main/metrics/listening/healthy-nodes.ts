import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'

/**
 * The nodes that get every message of a classic channel, the likeliest to answer first.
 * Without cluster mode that is the primary alone, since a replica whose link is down would hear nothing.
 */
export function healthyNodes({ topology, nodes, primaries }: ClusterConnections): readonly NodeLabel[] {
  if (topology.kind !== 'cluster') return primaries
  const healthy = new Set(
    topology.nodes.filter(({ health, answers }) => health === 'ok' && answers !== false).map(({ nodeId }) => nodeId),
  )
  return healthy.size === 0 ? nodes : nodes.filter(({ nodeId }) => healthy.has(nodeId))
}
