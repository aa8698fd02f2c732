import { replyBytes, replyItems } from '../resp/reply-value.ts'
import type { NodeAddress } from '../shared/address.ts'
import type { Message } from '../shared/message.ts'
import { replicationFactsIn } from '../topology/replication/replication-info.ts'
import { keyCountOf } from './databases.ts'
import { infoOf } from './import/live/info-of.ts'
import { listedReplicas, type ListedReplica } from './mover/replicas-word.ts'
import { countKeys } from './mover/slot-commands.ts'
import { slotsOf } from '../shared/slots.ts'
import { tribMessages } from './messages/trib.ts'
import type { TribNode } from './trib-node.ts'
import { readActivity } from './verify/activity.ts'

/** Whether a replica holds its primary's data. syncing: not yet, but a full sync is under way or about to start. down: no sync is in sight. */
export type ReplicaLink =
  { readonly state: 'synced' } | { readonly state: 'syncing' | 'down'; readonly sentence: Message }

/** Where neither INFO nor ROLE is allowed, keys are counted. Clients write meanwhile, so a replica may lack this share of them. */
const LAGGING_SHARE = 0.01

/**
 * Asks both ends of a replication link.
 * @throws TribRefusal, ConnectFailure
 */
export async function readReplicaLink(replica: TribNode, primary: TribNode): Promise<ReplicaLink> {
  const [replicaInfo, primaryInfo] = await Promise.all([infoOf(replica, 'replication'), infoOf(primary, 'replication')])
  const [own, theirs] = [replicationFactsIn(replicaInfo), replicationFactsIn(primaryInfo)]
  if (own?.link === undefined || theirs === undefined) return linkWithoutInfo(replica, primary)
  const listed = entriesOf(replica.address, listedReplicas(primaryInfo))
  const isOnline = listed.length > 0 && listed.every((entry) => entry.isOnline)
  if (own.link.state === 'connected')
    return isOnline && own.historyId === theirs.historyId ? { state: 'synced' } : syncing(replica, primary)
  // A replica that its primary turns away says that a sync is in progress, too. During repl-diskless-sync-delay only the primary knows of one.
  const isReceiving = own.link.state === 'sync' && replicaInfo.get('master_sync_read_bytes') !== '0'
  return isReceiving || listed.some((entry) => !entry.isOnline) ? syncing(replica, primary) : down(replica, primary)
}

/** A primary knows its replicas by address only, and behind NAT or TLS by another one than we do. Then any entry may be the replica's. */
export function entriesOf(address: NodeAddress, listed: readonly ListedReplica[]): readonly ListedReplica[] {
  const samePort = listed.filter(({ port }) => port === address.port)
  const same = samePort.filter(({ host }) => host === address.host)
  return [same, samePort].find((entries) => entries.length > 0) ?? listed
}

async function linkWithoutInfo(replica: TribNode, primary: TribNode): Promise<ReplicaLink> {
  const state = replyBytes(replyItems(await replica.send(['ROLE']))?.[3])
  if (state === 'connected') return { state: 'synced' }
  // Some versions call it a handshake until the first byte of the data arrives.
  if (state !== undefined)
    return state === 'sync' || state === 'handshake' ? syncing(replica, primary) : down(replica, primary)
  const [ownCount, theirCount] = await Promise.all([keyCountOf(replica), keyCountOf(primary)])
  if (ownCount >= theirCount * (1 - LAGGING_SHARE) && (theirCount === 0 || (await shardKeyCount(replica)) > 0))
    return { state: 'synced' }
  return {
    state: 'syncing',
    sentence: tribMessages.replicaCountDiffers(replica.name, ownCount, primary.name, theirCount),
  }
}

function syncing(replica: TribNode, primary: TribNode): ReplicaLink {
  return {
    state: 'syncing',
    sentence: tribMessages.replicaNotSynced(replica.name, primary.name),
  }
}

function down(replica: TribNode, primary: TribNode): ReplicaLink {
  return { state: 'down', sentence: tribMessages.linkDown(replica.name, primary.name) }
}

/** A replica that has changed its primary keeps the old one's keys until it has synced, so its total says nothing. */
export async function shardKeyCount(replica: TribNode): Promise<number> {
  const { myself, lines } = await replica.view()
  const slots = slotsOf(lines.find(({ nodeId }) => nodeId === myself.primaryId)?.slotRanges ?? [])
  return (await countKeys(replica, slots)).reduce((sum, count) => sum + count, 0)
}

/**
 * What a replica has to offer without a link. keys: some of its primary's slots. nothing: it has synced with an empty primary, or does not
 * say. never-synced: it has none of them, and was never connected or still has another primary's keys.
 * @throws TribRefusal, ConnectFailure
 */
export async function replicaHolding(replica: TribNode): Promise<'keys' | 'nothing' | 'never-synced'> {
  if ((await shardKeyCount(replica)) > 0) return 'keys'
  const wasNeverUp = (await infoOf(replica, 'replication')).get('master_link_down_since_seconds') === '-1'
  if (wasNeverUp) return 'never-synced'
  if ((await keyCountOf(replica)) === 0) return 'nothing'
  // A primary that is getting its first slot has keys, but serves none.
  const { myself, lines } = await replica.view()
  return lines.some(({ nodeId, slotRanges }) => nodeId === myself.primaryId && slotRanges.length === 0)
    ? 'keys'
    : 'never-synced'
}

/** Says so if a replica has failed to run commands of its primary since its start. @throws ConnectFailure */
export async function skippedCommands(replica: TribNode): Promise<Message | undefined> {
  const count = (await readActivity(replica))?.activity.streamErrors ?? 0
  return count === 0 ? undefined : tribMessages.replicaDiverged(replica.name, count)
}

/** The age of a replica's link, precise to a second. Undefined if it has never got this message on the bus, or doesn't tell. @throws ConnectFailure */
export async function linkAgeMsAfter(message: 'auth-ack' | 'mfstart', replica: TribNode): Promise<number | undefined> {
  const info = replyBytes(await replica.send(['CLUSTER', 'INFO'])) ?? ''
  if (!info.includes(`cluster_stats_messages_${message}_received:`)) return undefined
  const list = await replica.send(['CLIENT', 'LIST', 'TYPE', 'master'])
  return list.type === 'error' ? undefined : Number(/ age=(\d+) /.exec(replyBytes(list) ?? '')?.[1] ?? 0) * 1000
}
