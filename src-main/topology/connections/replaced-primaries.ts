import { unlessLost } from '../../client/connect-failure.ts'
import { type ClusterNodeLine, parseClusterNodes } from '../../client/replies/nodes.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { rangesOverlap } from '../../shared/slots.ts'
import { withTimeout } from '../../shared/timeout.ts'
import type { ClusterConnections } from './cluster-connections.ts'
import type { NodeLabel } from './connections-data.ts'

/** A majority of the primaries knows of every election, and a replica of its own takeover. */
const MAX_ASKED = 7
const ANSWER_WITHIN_MS = 1000

/**
 * Takes a new snapshot, and finds the primaries in it whose slots another node has taken over without their knowing. A snapshot is the view of one node, and one that is
 * cut off from the cluster bus goes on naming the old primary, which may go on answering.
 */
export async function replacedPrimaries(cluster: ClusterConnections): Promise<NodeLabel[]> {
  if (cluster.topology.kind !== 'cluster') return []
  const [lines] = await Promise.all([viewsOf(cluster), cluster.refreshTopology()])
  const { shards, nodes } = cluster.topology
  const epochs = new Map(nodes.map(({ nodeId, configEpoch }) => [nodeId, configEpoch]))
  const owners = shards.filter(({ slotCount }) => slotCount > 0)
  const ownerIds = new Set(owners.map(({ primaryId }) => primaryId))
  const rivals = lines.filter(({ nodeId, slotRanges }) => slotRanges.length > 0 && !ownerIds.has(nodeId))
  const loserIds = rivals.flatMap((rival) =>
    owners
      .filter(({ slotRanges }) => rangesOverlap(rival.slotRanges, slotRanges))
      .flatMap(({ primaryId }) => {
        if (BigInt(rival.configEpoch) > BigInt(epochs.get(primaryId) ?? 0)) return [primaryId]
        return rival.flags.has('myself') ? [rival.nodeId] : []
      }),
  )
  return cluster.primaries.filter(({ nodeId }) => loserIds.includes(nodeId))
}

async function viewsOf(cluster: ClusterConnections): Promise<ClusterNodeLine[]> {
  const first = cluster.in({ db: 0 })
  const silentIds = new Set(
    cluster.topology.nodes.flatMap(({ nodeId, answers }) => (answers === false ? [nodeId] : [])),
  )
  const { primary = [], replica = [] } = Object.groupBy(
    cluster.nodes.filter(({ nodeId }) => !silentIds.has(nodeId)),
    ({ role }) => role,
  )
  const views = [...primary, ...replica].slice(0, MAX_ASKED).map(async (node) => {
    const answer = unlessLost(first.sharedTo(node).then((connection) => connection.send(['CLUSTER', 'NODES'])))
    return parseClusterNodes(replyBytes(await withTimeout(answer, ANSWER_WITHIN_MS)) ?? '')
  })
  return (await Promise.all(views)).flat()
}
