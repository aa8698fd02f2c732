import { SLOT_COUNT } from '../../../../shared/key-slot.ts'
import { countSlots, type SlotRange, uncoveredRanges } from '../../../../shared/slots.ts'
import type { Deployment, Shard } from '../../../deployment.ts'
import { numberAt } from '../../../fields.ts'
import type { Member } from '../../../member.ts'
import type { ServerSnapshot } from '../../../snapshot.ts'
import { hasSlots, isWorking, openSlotsOf } from './members.ts'

/** The nodes of one cluster. Unrelated ones can be pasted or named together. */
export interface Cluster extends Pick<Deployment, 'source' | 'members' | 'shards'> {
  /** Those that have a view. */
  readonly servers: readonly ServerSnapshot[]
  /** The shards that have slots. Their primaries vote. */
  readonly serving: readonly Shard[]
}

const known = new WeakMap<Deployment, Cluster[]>()

/** Views that share a node are of one cluster. None without views. */
export function clustersOf(deployment: Deployment): Cluster[] {
  if (!known.has(deployment)) known.set(deployment, split(deployment))
  return known.get(deployment)!
}

/** One node of each, if the evidence is of several clusters. Excerpts of one have no slot in common. */
export function separateClusters(deployment: Deployment): Member[] {
  const whole = clustersOf(deployment).filter(({ members, serving }) => members.size > 1 && serving.length > 0)
  const counts = whole.map(({ members }) => SLOT_COUNT - countSlots(gapsOf(members.values())))
  return counts.reduce((sum, count) => sum + count, 0) > SLOT_COUNT
    ? whole.map(({ serving }) => serving[0]!.primary)
    : []
}

function split({ source, members }: Deployment): Cluster[] {
  const left = new Set([...members.values()].filter(({ listings }) => listings.length > 0))
  const clusters: Cluster[] = []
  for (const first of left) {
    const [found, viewers] = [new Set([first]), new Set<ServerSnapshot>()]
    for (const member of found) {
      left.delete(member)
      for (const { viewer } of member.listings) {
        if (!viewers.has(viewer)) for (const { nodeId } of viewer.view!) found.add(members.get(nodeId)!)
        viewers.add(viewer)
      }
    }
    clusters.push(clusterOf(source, [...viewers], withoutReplacedClaims([...found].filter(hasJoined))))
  }
  return clusters
}

function clusterOf(source: Cluster['source'], servers: ServerSnapshot[], members: Member[]): Cluster {
  const replicas = Map.groupBy(members, ({ primaryId }) => primaryId)
  const shards = members
    .filter(({ role }) => role === 'primary')
    .map((primary) => ({ primary, replicas: replicas.get(primary.id) ?? [] }))
  const serving = shards.filter(({ primary }) => hasSlots(primary))
  return { source, servers, members: new Map(members.map((member) => [member.id, member])), shards, serving }
}

function hasJoined({ listings }: Member): boolean {
  return listings.some(({ line }) => !line.flags.has('handshake'))
}

/** A view that has missed a failover still lists the slots of the dead primary. */
function withoutReplacedClaims(members: Member[]): Member[] {
  const served = members.flatMap(({ isDown, slotRanges }) => (isDown ? [] : slotRanges))
  const unserved = uncoveredRanges(served)
  return members.map((member) =>
    member.isDown ? { ...member, slotRanges: commonRanges(member.slotRanges, unserved) } : member,
  )
}

export function commonRanges(some: readonly SlotRange[], others: readonly SlotRange[]): SlotRange[] {
  return uncoveredRanges([...uncoveredRanges(some), ...uncoveredRanges(others)])
}

/** The slots that none of them has. */
export function gapsOf(owners: Iterable<Pick<Member, 'slotRanges'>>): SlotRange[] {
  return uncoveredRanges([...owners].flatMap(({ slotRanges }) => slotRanges))
}

/** Whether no line of a view is missing for certain. People paste the output of `grep` and `head`. */
export function isWholeView({ view, clusterInfo, isViewPartial }: ServerSnapshot, { source }: Cluster): boolean {
  if (isViewPartial) return false
  // A handshake may have begun between the two commands.
  return source === 'live' || (view?.length ?? 0) >= (numberAt(clusterInfo, 'cluster_known_nodes') ?? Infinity)
}

export function isWhole(cluster: Cluster): boolean {
  return cluster.servers.some((server) => isWholeView(server, cluster))
}

export function hasMajority({ serving }: Cluster): boolean {
  return serving.filter(({ primary }) => isWorking(primary)).length > serving.length / 2
}

/** Whether slots can be moved: all are served, and none is open. */
export function isSettled({ serving, members }: Cluster): boolean {
  return (
    serving.every(({ primary }) => isWorking(primary)) &&
    gapsOf(members.values()).length === 0 &&
    [...members.values()].every((member) => openSlotsOf(member).length === 0)
  )
}

/** Where a plan for this cluster starts. */
export function seedOf({ serving }: Cluster): string | undefined {
  return serving.find(({ primary }) => isWorking(primary) && primary.failure === undefined)?.primary.address
}

/** Whether the voters' views all lack this node. */
export function isForgotten({ listings }: Member, cluster: Cluster): boolean {
  const knowing = new Set(listings.map(({ viewer }) => viewer))
  const voters = cluster.serving.flatMap(({ primary: { server } }) =>
    server?.view && isWholeView(server, cluster) ? [server] : [],
  )
  return voters.length > 0 && !voters.some((server) => knowing.has(server))
}
