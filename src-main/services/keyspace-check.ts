import { Refusal } from '../contract/errors.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import type { ClusterConnections } from '../topology/connections/cluster-connections.ts'
import { serviceMessages } from '../contract/service-messages.ts'

const MAX_NAMED = 20

/**
 * Refuses a Sentinel group that is missing or unknown.
 * @param watched the groups of the sentinel at `address`; undefined if that is another kind of server
 */
export function checkGroup(group: string | undefined, watched: readonly string[] | undefined, address: string): void {
  if (watched === undefined) {
    if (group !== undefined) throw new Refusal('REFUSED', serviceMessages.noSentinel(address, group))
    return
  }
  if (watched.length === 0 && group === undefined)
    throw new Refusal('REFUSED', serviceMessages.sentinelListsNone(address))
  if (watched.length === 0) throw new Refusal('REFUSED', serviceMessages.sentinelLacksGroup(address, group))
  const names = `${watched.toSorted().slice(0, MAX_NAMED).join(', ')}${watched.length > MAX_NAMED ? ', …' : ''}`
  if (group === undefined) throw new Refusal('REFUSED', serviceMessages.chooseGroup(names))
  if (!watched.includes(group)) throw new Refusal('REFUSED', serviceMessages.noSuchGroup(group, names))
}

/** Refuses a database that the servers don't have or don't allow. A server that is down can't say, and is asked with each new socket. */
export async function checkKeyspace(reach: ClusterConnections): Promise<void> {
  const { db } = reach.keyspace
  const node = reach.primaries.find(({ nodeId }) =>
    reach.topology.nodes.some((each) => each.nodeId === nodeId && each.answers !== false),
  )
  if (db === 0 || node === undefined) return
  try {
    await reach.sharedTo(node)
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    if (error.reason === 'refused' || error.reason === 'no-permission')
      throw new Refusal('REFUSED', serviceMessages.databaseUnusable(db, error.text))
  }
}
