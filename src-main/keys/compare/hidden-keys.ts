import { versionNumber } from '../../client/server-facts.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { slotsOf } from '../../shared/slots.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { ask, wholeIn } from '../bulk/ask.ts'
import { sum } from '../sizes/joined-tallies.ts'

const FIRST_HIDING_VERSION = 8_004_000
/** Clients write between the counts, which only sometimes looks like hidden keys. A transaction would make a full node evict. */
const LOOKS = 8

/** How many keys the primaries have of slots that they don't serve. Since 8.4, Redis leaves these out of SCAN, but not out of DBSIZE. */
export async function hiddenKeyCount(cluster: ClusterConnections): Promise<number> {
  const { kind, nodes } = cluster.topology
  const mayHide = ({ nodeId, role }: NodeLabel): boolean =>
    role === 'primary' &&
    (versionNumber(nodes.find((node) => node.nodeId === nodeId)?.version) ?? Infinity) >= FIRST_HIDING_VERSION
  if (kind !== 'cluster' || cluster.service !== undefined) return 0
  return sum(await Promise.all(cluster.primaries.filter(mayHide).map((node) => hiddenAt(cluster, node))))
}

async function hiddenAt(cluster: ClusterConnections, node: NodeLabel): Promise<number> {
  let leastCount = Infinity
  for (let look = 0; look < LOOKS && leastCount > 0; look++) {
    if (look > 0) await cluster.refreshTopology()
    const slots = slotsOf(cluster.topology.shards.find(({ primaryId }) => primaryId === node.nodeId)?.slotRanges ?? [])
    const counting = slots.map((slot) => ['CLUSTER', 'COUNTKEYSINSLOT', String(slot)])
    const counts = (await ask(cluster, node, [['DBSIZE'], ...counting, ['DBSIZE']])).map(
      (reply) => wholeIn(replyBytes(reply)) ?? NaN,
    )
    // What a node doesn't tell counts as none.
    leastCount = Math.min(leastCount, Math.min(counts[0]!, counts.at(-1)!) - sum(counts.slice(1, -1)) || 0)
  }
  return Math.max(0, leastCount)
}
