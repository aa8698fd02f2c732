import { Refusal } from '../contract/errors.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import type { ClusterConnections } from '../topology/connections/cluster-connections.ts'

const MAX_NAMED = 20

/**
 * Refuses a Sentinel group that is missing or unknown.
 * @param watched the groups of the sentinel at `address`; undefined if that is another kind of server
 */
export function checkGroup(group: string | undefined, watched: readonly string[] | undefined, address: string): void {
  if (watched === undefined) {
    if (group !== undefined)
      throw new Refusal(
        'REFUSED',
        `${address} is no sentinel, so it has no group ${group}. Give a sentinel's address, or leave the group out.`,
      )
    return
  }
  if (watched.length === 0 && group === undefined)
    throw new Refusal(
      'REFUSED',
      `The sentinel ${address} lists no primary. If its user may not run SENTINEL MASTERS, connect with the group's name.`,
    )
  if (watched.length === 0)
    throw new Refusal(
      'REFUSED',
      `The sentinel ${address} watches no group ${group}, or its user may not run SENTINEL GET-MASTER-ADDR-BY-NAME.`,
    )
  const names = `${watched.toSorted().slice(0, MAX_NAMED).join(', ')}${watched.length > MAX_NAMED ? ', …' : ''}`
  if (group === undefined) throw new Refusal('REFUSED', `Choose a Sentinel group first: ${names}.`)
  if (!watched.includes(group)) throw new Refusal('REFUSED', `The sentinels watch no group ${group}, only ${names}.`)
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
      throw new Refusal('REFUSED', `Database ${db} can't be used: ${error.message}`)
  }
}
