import { failureOfDoubt } from '../../client/connect-failure.ts'
import { parseAddress } from '../../shared/address.ts'
import { historyIdsIn } from '../../topology/replication/replication-info.ts'
import { isJustStarted, ownRunId, runIdEvidence, toldRunId } from '../../topology/replication/run-id.ts'
import { addressIn, primaryIn } from '../replication-members.ts'
import type { Fields, ServerSnapshot } from '../snapshot.ts'

/**
 * From here, an address that a replica or a sentinel names can lead to an unrelated server, as through a port forward. What that one says is
 * dropped, so that no remedy changes it. Cluster nodes are told apart by their ids.
 */
export function withoutUnrelated(servers: readonly ServerSnapshot[], seeds: readonly string[]): ServerSnapshot[] {
  const replicas = Map.groupBy(servers, ({ info }) => primaryIn(info))
  const rows = Map.groupBy(
    servers.flatMap(({ groups = [] }) => groups.flatMap((group) => [group.primary, ...group.replicas])),
    addressIn,
  )
  return servers.map((server) => {
    const { address, info, view } = server
    if (info === undefined || view !== undefined || seeds.includes(address)) return server
    const isOther =
      replicas.get(address)?.every((replica) => followsAnother(replica, server)) ||
      rows.get(address)?.every((row) => monitorsAnother(row, info))
    if (!isOther) return server
    const { reason, text } = failureOfDoubt('other', parseAddress(address)!)
    return { address, failure: { reason, text } }
  })
}

function followsAnother(replica: ServerSnapshot, primary: ServerSnapshot): boolean {
  const samples = ({ info, earlier }: ServerSnapshot): Fields[] =>
    [info, earlier?.info].filter((each) => each !== undefined)
  const known = samples(primary).flatMap(historyIdsIn)
  const isLinkedElsewhere = (info: Fields): boolean =>
    info.get('master_link_status') === 'up' && !historyIdsIn(info).some((id) => known.includes(id))
  return known.length > 0 && samples(replica).every(isLinkedElsewhere)
}

/** A sentinel that has lost the server still has its old run id. */
function monitorsAnother(row: Fields, info: Fields): boolean {
  const isCurrent = !/down|disconnected/.test(row.get('flags') ?? '') && !isJustStarted(info)
  return isCurrent && runIdEvidence(toldRunId(row), ownRunId(info)) === 'other'
}
