import { failureOfDoubt } from '../../client/connect-failure.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import { type Asker, itemsOf, type NodeReader, numberOf, survey } from './survey.ts'
import type { ActionOutcome, NodeReport } from './table-data.ts'

/** Acts on all nodes, or on one. An unrelated server may listen at the address of a failed node, or at the one that a replica announces. */
export function actOnNodes<T>(
  cluster: ClusterConnections,
  act: NodeReader<T>,
  only?: NodeAddress,
): Promise<NodeReport<T>> {
  const { nodes, topology, primaries } = cluster
  if (topology.kind === 'cluster') return survey(cluster.pinned(), act, only)
  const watchedIds = (topology.sentinelGroups ?? []).flatMap(({ primaryId, promotedId }) => [primaryId, promotedId])
  const own = [...primaries, ...nodes.filter(({ nodeId }) => watchedIds.includes(nodeId))]
  const open: ClusterConnections['open'] = (address) => {
    const { shard } = cluster.labelAt(address)
    const isOwn = shard === undefined || own.some((node) => node.shard === shard)
    return isOwn ? cluster.open(address) : Promise.reject(failureOfDoubt('unproven', address))
  }
  return survey({ nodes, topology, open }, act, only)
}

/** Slow commands may come at once, so the entries afterwards are told from the old ones by their ids. */
export async function resetSlowLog(asker: Asker): Promise<ActionOutcome | undefined> {
  const idsOf = async (count: string): Promise<number[] | undefined> => {
    const entries = await asker.ask('SLOWLOG', 'GET', count)
    return entries && itemsOf(entries).map((entry) => numberOf(itemsOf(entry)[0]) ?? 0)
  }
  const before = await idsOf('1')
  if (before === undefined || (await asker.ask('SLOWLOG', 'RESET')) === undefined) return undefined
  const [newestId = -1] = before
  const after = await idsOf('128')
  return after && (after.some((id) => id <= newestId) ? 'remains' : 'done')
}

/**
 * Ids begin anew after a restart, and an address is used again, so both must match. Kvrocks kills what matches either, and
 * lists no single client, so the whole list is read before and after.
 */
export async function killClient(asker: Asker, id: Bytes, address: Bytes): Promise<ActionOutcome | undefined> {
  const isListed = async (): Promise<boolean | undefined> => {
    const list = await asker.ask('CLIENT', 'LIST')
    return list && `\n${replyBytes(list)}`.includes(`\nid=${id} addr=${address} `)
  }
  const wasListed = await isListed()
  if (wasListed !== true) return wasListed === false ? 'gone' : undefined
  const killed = await asker.ask('CLIENT', 'KILL', 'ID', id, 'ADDR', address)
  if (killed === undefined) return undefined
  if (numberOf(killed) === 0) return 'gone'
  const remains = await isListed()
  return remains === undefined ? undefined : remains ? 'remains' : 'done'
}
