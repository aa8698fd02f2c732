import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import { PrimaryCheck } from '../../topology/connections/primary-check.ts'
import { valueMessages } from '../messages/value.ts'
import { applyEdit } from './edits.ts'
import { KeyLine, ValueRefusal } from './key-line.ts'
import type { Edit, EditOutcome } from './value-data.ts'

/**
 * An edit that is `done` only if its server is still the primary afterwards. A replaced primary of a cluster redirects writes. Any other
 * takes them for some seconds more, and then drops them.
 * @throws ValueRefusal, ConnectFailure: nothing was changed then
 */
export async function applyLastingEdit(line: KeyLine, edit: Edit): Promise<EditOutcome> {
  const { cluster } = line
  // An announced address may lead to another cluster from here.
  if (cluster.topology.kind === 'cluster') return applyEdit(new KeyLine(cluster.pinned(), line.key), edit)
  const check = await refuseDuringFailover(cluster)
  const outcome = await applyEdit(line, edit)
  return outcome === 'done' && (await check.doubts()).length > 0 ? 'unconfirmed' : outcome
}

/** For servers without cluster mode. @returns the check to ask after the writes @throws ValueRefusal, ConnectFailure */
export async function refuseDuringFailover(cluster: ClusterConnections): Promise<PrimaryCheck> {
  if (cluster.sentinelGroup !== undefined) await cluster.askSentinels()
  const [primary] = cluster.primaries
  const check = new PrimaryCheck(cluster)
  if (primary !== undefined && (!cluster.staysPrimary(primary) || (await check.isOvertaken(primary))))
    throw new ValueRefusal(valueMessages.failoverUnderWay)
  if (primary !== undefined) check.note(primary)
  return check
}
