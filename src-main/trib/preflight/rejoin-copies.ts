import { formatAddress } from '../../shared/address.ts'
import { rangesText } from '../../shared/slots.ts'
import { isOfOtherShard } from '../../topology/replication/other-shard.ts'
import { type Copy, isEmptyCopy } from '../../topology/replication/sync-loss.ts'
import { copyOf } from '../databases.ts'
import type { FoundNode } from '../join/node-search.ts'
import { repairMessages } from '../messages/repair.ts'
import { settingOf } from '../node-settings.ts'
import { TribRefusal } from '../refusal.ts'
import { shardKeyCount } from '../replica-link.ts'
import { NO_USER } from '../switchover/pause-sync.ts'

/* What the nodes hold before they meet again, and which of them will copy which. */

export type Holder = Omit<FoundNode, 'info'> &
  Copy & {
    /** It is a replica with keys outside its primary's slots: of an open slot, or of another shard. */
    readonly hasOtherKeys: boolean
    readonly hasOnlyOtherKeys: boolean
    /** It has data and no link, and keeps trying to sync from this `host:port`. */
    readonly dialed: string | undefined
  }

/** The first will copy the second. */
export type Sync = readonly [replica: Holder, primary: Holder]

/** @throws TribRefusal NOT_SYNCED */
export function refuseLoading(nodes: readonly string[]): void {
  if (nodes.length > 0) throw new TribRefusal('NOT_SYNCED', [repairMessages.stillLoading(nodes.join(', '))])
}

/** @throws TribRefusal, ConnectFailure */
export async function withCopy(member: FoundNode): Promise<Holder> {
  const { node, myself } = member
  const { info, keyCount } = await copyOf(node)
  if (info.get('loading') === '1') refuseLoading([node.name])
  const isLinked = info.get('master_link_status') === 'up'
  const ownCount = myself.role === 'replica' ? await shardKeyCount(node) : keyCount
  const hasOnlyOtherKeys = ownCount === 0 && keyCount > 0
  // With a link, keys can go between the two counts.
  const hasOtherKeys = isLinked ? hasOnlyOtherKeys : ownCount < keyCount
  const isDialing =
    info.has('master_host') &&
    !isLinked &&
    !isEmptyCopy({ info, keyCount }) &&
    (await settingOf(node, 'masteruser')) !== NO_USER
  const dialed = isDialing ? `${info.get('master_host')}:${info.get('master_port')}` : undefined
  return { ...member, keyCount, info, hasOtherKeys, hasOnlyOtherKeys, dialed }
}

/** Such a sync begins as soon as the other shard's node gets a link or takes over. */
export function misdirected(holders: readonly Holder[]): Sync[] {
  return holders.flatMap((replica) =>
    holders
      .filter(({ address, localAddress = address }) =>
        [address, localAddress].some((at) => formatAddress(at) === replica.dialed),
      )
      .filter(({ myself }) => isOfOtherShard(myself.nodeId, replica.lines))
      .map((other): Sync => [replica, other]),
  )
}

/** Its replicas, the primaries that may lose their slots to it, and their replicas. None if it will lose its own. */
export function followersOf<N extends Pick<Holder, 'myself'>>(primary: N, holders: readonly N[]): N[] {
  const rivals = rivalsOf(primary, holders)
  if (rivals.some(({ myself }) => BigInt(myself.configEpoch) > BigInt(primary.myself.configEpoch))) return []
  // A replica that was down during a failover still follows the former primary, which is a replica itself now.
  const shard = new Set([primary, ...rivals])
  for (const { myself } of shard)
    for (const each of holders) if (each.myself.primaryId === myself.nodeId) shard.add(each)
  return [...shard].slice(1)
}

/** The primaries that claim exactly its slots, as after a failover that one of them has missed. */
export function rivalsOf<N extends Pick<Holder, 'myself'>>(primary: N, holders: readonly N[]): N[] {
  const slots = rangesText(primary.myself.slotRanges)
  return holders.filter((other) => other !== primary && slots !== '' && rangesText(other.myself.slotRanges) === slots)
}

export function isFound(nodeId: string | undefined, holders: readonly Holder[]): boolean {
  return holders.some(({ myself }) => myself.nodeId === nodeId)
}
