import { formatAddress } from '../../shared/address.ts'
import {
  machineOf,
  placeOf,
  unmatchedPlaces,
  withNeighbors,
  zonesOfHosts,
  type NamedNode,
  type Places,
} from '../../shared/places.ts'
import type { ClusterView, LoadedNode } from '../cluster-view.ts'
import { infoOf } from '../import/live/info-of.ts'
import { tribMessages } from '../messages/trib.ts'
import { settingOf } from '../node-settings.ts'
import { nodesOf, type PlacedNode } from '../plan/placement/layout.ts'
import type { SpreadShard } from '../plan/placement/spread-draft.ts'
import { replicasToWrite } from '../preflight/takes-writes.ts'
import { TribRefusal } from '../refusal.ts'

/** What the user says about where the nodes run. It comes before addresses and `availability-zone`. */
export interface NamedPlaces {
  readonly hosts?: Places | undefined
  readonly zones?: Places | undefined
}

export interface RunningShard extends SpreadShard {
  /** `min-replicas-to-write`, or 0 if it is off. */
  readonly replicasToWrite: number
}

/**
 * The shards with slots, in the order of their slots, with the nodes that answer.
 * @throws TribRefusal UNKNOWN_NODE, BAD_ARGUMENT; ConnectFailure
 */
export async function readShards(view: ClusterView, places: NamedPlaces): Promise<RunningShard[]> {
  const all = namedNodes(view)
  refuseUnmatched(all, places)
  const primaries = view.loaded
    .filter(({ myself }) => myself.slotRanges.length > 0)
    .sort((a, b) => a.myself.slotRanges[0]![0] - b.myself.slotRanges[0]![0])
  const hosts = withNeighbors(places.hosts, all)
  const shards = withZonesOfHosts(
    await Promise.all(primaries.map((primary) => readShard(primary, view, { ...places, hosts }))),
    all.map((node) => ({ host: machineOf(hosts, node), zone: placeOf(places.zones, node) })),
  )
  const nodes = shards.flatMap(nodesOf)
  const zoneless = view.loaded.filter(({ myself }) => nodes.some(({ id, zone }) => id === myself.nodeId && !zone))
  // Such a node may be in any of the zones, so a plan could make things worse.
  if (zoneless.length > 0 && zoneless.length < nodes.length)
    throw new TribRefusal('BAD_ARGUMENT', [tribMessages.zoneMissing(zoneless.map(({ node }) => node.name).join(', '))])
  return shards
}

/** Whether a spare replica would go to a primary without one by itself. True if the nodes don't tell. @throws ConnectFailure */
export async function migratesReplicas({ loaded }: ClusterView): Promise<boolean> {
  const settings = await Promise.all(loaded.map(({ node }) => settingOf(node, 'cluster-allow-replica-migration')))
  return settings.some((setting) => setting !== 'no')
}

function withZonesOfHosts(
  shards: readonly RunningShard[],
  given: readonly Pick<PlacedNode, 'host' | 'zone'>[],
): RunningShard[] {
  const zones = zonesOfHosts([...given, ...shards.flatMap(nodesOf)])
  const zoned = (node: PlacedNode): PlacedNode => ({ ...node, zone: node.zone ?? zones.get(node.host) })
  return shards.map((shard) => ({ ...shard, primary: zoned(shard.primary), replicas: shard.replicas.map(zoned) }))
}

/** One that is down still tells where the others with its IP run. */
function namedNodes({ loaded, missing }: ClusterView): NamedNode[] {
  return [
    ...loaded.map((one) => named(one, loaded)),
    ...missing.map(({ line }) => ({ id: line.nodeId, address: formatAddress(line.address), ip: line.ip })),
  ]
}

function refuseUnmatched(nodes: readonly NamedNode[], { hosts, zones }: NamedPlaces): void {
  const problem = unmatchedPlaces(hosts, nodes) ?? unmatchedPlaces(zones, nodes)
  if (problem !== undefined) throw new TribRefusal('UNKNOWN_NODE', [tribMessages.error(problem)])
}

async function readShard(primary: LoadedNode, { loaded }: ClusterView, places: NamedPlaces): Promise<RunningShard> {
  const place = (one: LoadedNode): Promise<PlacedNode> => placed(one, named(one, loaded), places)
  const replicas = await Promise.all(
    loaded.filter(({ myself }) => myself.primaryId === primary.myself.nodeId).map(place),
  )
  const neededCount = (await replicasToWrite(primary.node))?.neededCount ?? 0
  return {
    primary: await place(primary),
    replicas,
    replicasToWrite: neededCount,
    // One more, so that the shard still accepts writes after a failure.
    minReplicas: Math.min(replicas.length, neededCount + 1),
  }
}

async function placed(
  { node, myself }: LoadedNode,
  name: NamedNode,
  { hosts, zones }: NamedPlaces,
): Promise<PlacedNode> {
  return {
    id: name.id,
    host: machineOf(hosts, name),
    zone: placeOf(zones, name) ?? ((await infoOf(node, 'server')).get('availability_zone') || undefined),
    isDown: false,
    hasData: true,
    canTakeOver: !myself.flags.has('nofailover'),
  }
}

function named({ node, myself: { nodeId } }: LoadedNode, loaded: readonly LoadedNode[]): NamedNode {
  const listed = loaded.find((other) => other.node !== node)?.lines.find((line) => line.nodeId === nodeId)
  return { id: nodeId, address: node.name, ip: listed?.ip ?? listed?.address.host }
}
