import type { Shard, Topology, TopologyNode } from '../../../src-main/contract/model.ts'

/** A shard together with its nodes. */
export interface ShardGroup {
  /** undefined for nodes that belong to no known shard. */
  readonly shard: Shard | undefined
  readonly primary: TopologyNode | undefined
  /** Sorted by address, followed by the shard's failed former primaries. */
  readonly replicas: readonly TopologyNode[]
}

/**
 * Groups nodes by shard. Shards are sorted by letter, so that they keep their places when slots move. Nodes without a shard come
 * last, in a group of their own.
 */
export function groupByShard(topology: Topology): ShardGroup[] {
  const byId = new Map(topology.nodes.map((node) => [node.nodeId, node]))
  const claimed = new Set<string>()
  const groups = topology.shards.toSorted(byLetter).map((shard): ShardGroup => {
    for (const id of memberIds(shard)) claimed.add(id)
    const nodesOf = (ids: readonly string[]): TopologyNode[] =>
      ids
        .map((id) => byId.get(id))
        .filter((node) => node !== undefined)
        .toSorted(byAddress)
    return {
      shard,
      primary: byId.get(shard.primaryId),
      replicas: [...nodesOf(shard.replicaIds), ...nodesOf(shard.formerPrimaryIds ?? [])],
    }
  })
  const loose = topology.nodes.filter((node) => !claimed.has(node.nodeId)).toSorted(byAddress)
  return loose.length === 0 ? groups : [...groups, { shard: undefined, primary: undefined, replicas: loose }]
}

/** The ids of the shard's primary, its replicas and its failed former primaries. */
export function memberIds({ primaryId, replicaIds, formerPrimaryIds = [] }: Shard): string[] {
  return [primaryId, ...replicaIds, ...formerPrimaryIds]
}

/** Whether the node was the shard's primary until it failed and was replaced. */
export function isFormerPrimary(shard: Shard | undefined, nodeId: string): boolean {
  return shard?.formerPrimaryIds?.includes(nodeId) === true
}

/** The shard that a node belongs to, or belonged to until it failed. */
export function shardOf(topology: Topology, nodeId: string): Shard | undefined {
  return topology.shards.find(
    (shard) => shard.primaryId === nodeId || shard.replicaIds.includes(nodeId) || isFormerPrimary(shard, nodeId),
  )
}

/** The shard that owns a slot. */
export function shardOfSlot(topology: Topology, slot: number): Shard | undefined {
  return topology.shards.find(({ slotRanges }) => slotRanges.some(([first, last]) => first <= slot && slot <= last))
}

/** Like {@link shardOf}, but for all nodes at once, because a cluster may have a thousand of them. */
export function shardsByNode(topology: Topology): ReadonlyMap<string, Shard> {
  return new Map(topology.shards.flatMap((shard) => memberIds(shard).map((nodeId) => [nodeId, shard] as const)))
}

/** Whether nobody serves the shard's slots: its primary has failed, is suspected or cannot be reached, and no replica has taken over. */
export function isDown(shard: Shard, { nodes }: Pick<Topology, 'nodes'>): boolean {
  const primary = nodes.find(({ nodeId }) => nodeId === shard.primaryId)
  if (primary === undefined || shard.slotCount === 0) return false
  return (
    primary.health === 'fail' ||
    primary.health === 'pfail' ||
    (primary.health === 'unreachable' && primary.linkState === 'disconnected')
  )
}

/** The node with this address. The host may be an IP address or a hostname. */
export function nodeAt(
  topology: Topology,
  address: { readonly host: string; readonly port: number },
): TopologyNode | undefined {
  return topology.nodes.find(
    (node) => node.port === address.port && (node.host === address.host || node.hostname === address.host),
  )
}

function byLetter(a: Shard, b: Shard): number {
  return a.letter.length - b.letter.length || (a.letter < b.letter ? -1 : 1)
}

function byAddress(a: TopologyNode, b: TopologyNode): number {
  return a.host === b.host ? a.port - b.port : a.host < b.host ? -1 : 1
}
