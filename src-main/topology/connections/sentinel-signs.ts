import { setTimeout as sleep } from 'node:timers/promises'
import { replyBytes, replyItems } from '../../resp/reply-value.ts'
import { infoFields } from '../../client/replies/info.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { HELLO_CHANNEL } from '../sentinel/sentinel-hello.ts'
import type { Topology } from '../topology.ts'

/* What servers show of sentinels that can't be asked, because they have another password or can't be reached. */

const WAIT_LIMIT_MS = '200'
/** A sentinel that switches to a new primary closes its links, and opens them again with its next timer. */
const BACK_WITHIN_MS = 1000
const watchedBefore = new WeakSet<NodeConnection>()

/** @param isSuspected something points to a failover @returns undefined if the user may not ask */
export async function isWatched(connection: NodeConnection, isSuspected = false): Promise<boolean | undefined> {
  let watched = await hasSubscribers(connection)
  if (watched === false && (isSuspected || watchedBefore.has(connection)))
    watched = await sleep(BACK_WITHIN_MS).then(() => hasSubscribers(connection))
  if (watched === true) watchedBefore.add(connection)
  else watchedBefore.delete(connection)
  return watched
}

/** Each sentinel subscribes to the servers that it watches. */
async function hasSubscribers(connection: NodeConnection): Promise<boolean | undefined> {
  const count = replyBytes(replyItems(await connection.send(['PUBSUB', 'NUMSUB', HELLO_CHANNEL]))?.[1])
  return count === undefined ? undefined : count !== '0'
}

/** @returns 0 if the user may not ask */
export async function replicaCountAt(connection: NodeConnection): Promise<number> {
  const listed = infoFields(await connection.send(['INFO', 'replication'])).get('connected_slaves')
  if (listed !== undefined) return Number(listed)
  const acknowledged = await connection.send(['WAIT', '1', WAIT_LIMIT_MS])
  return acknowledged.type === 'integer' ? Number(acknowledged.value) : 0
}

/** Whether a former replica of this primary is a primary too. */
export function hasPromotedReplica({ nodes }: Topology, primaryId: string): boolean {
  const historyId = nodes.find(({ nodeId }) => nodeId === primaryId)?.replication?.historyId
  return nodes.some(
    ({ nodeId, role, answers, replication }) =>
      nodeId !== primaryId &&
      role === 'primary' &&
      answers === true &&
      (historyId === undefined || replication?.earlier?.historyId === historyId),
  )
}
