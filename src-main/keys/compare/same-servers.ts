import { infoFields } from '../../client/replies/info.ts'
import { sameAddress } from '../../shared/address.ts'
import { AppError } from '../../shared/error.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import { ask } from '../bulk/ask.ts'
import { compareMessages } from '../messages/compare.ts'
import type { RunContext } from './run-context.ts'
import type { LiveSide, Pair } from './sides.ts'

/** Keys always equal themselves, so a mistyped address would pass for a proof. @throws AppError if one server is on both sides */
export async function refuseSameServers([source, target]: Pair<LiveSide>, { tally }: RunContext): Promise<void> {
  if ((source.db ?? 0) !== (target.db ?? 0)) return
  const [ids, otherIds] = await Promise.all([runIdsOf(source.cluster), runIdsOf(target.cluster)])
  if (ids.some((id) => otherIds.includes(id))) throw new AppError(compareMessages.sameServers(source.name, target.name))
  const sharesNode = source.cluster.primaries.some((node) =>
    target.cluster.primaries.some((other) => sameAddress(node, other) || node.nodeId === other.nodeId),
  )
  if (sharesNode && (ids.length === 0 || otherIds.length === 0)) tally.addGaps([compareMessages.maybeSameServers])
}

async function runIdsOf(cluster: ClusterConnections): Promise<string[]> {
  const first = cluster.in({ ...cluster.keyspace, db: 0 })
  const replies = await Promise.all(first.primaries.map((node) => ask(first, node, [['INFO', 'server']])))
  return replies.flatMap(([info]) => infoFields(info).get('run_id') || [])
}
