import { serviceOf } from '../../client/service/known-services.ts'
import { type Service, SERVICE_IDS } from '../../shared/service/service-data.ts'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import { ConnectFailure, failureOfDoubt, unlessLost } from '../../client/connect-failure.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { type ConnectionState, NodePool } from '../../client/node-pool.ts'
import type { OpenTarget } from '../../client/target.ts'
import type { Message } from '../../shared/message.ts'
import type { SentinelGroup } from '../sentinel/sentinel-data.ts'
import type { Topology, TopologyNode } from '../topology.ts'
import type { TopologyWatch } from '../topology-watch.ts'
import { DataIdentity } from './data-identity.ts'
import { refuseDoubtful } from './doubtful-server.ts'
import { Pace } from './pace.ts'
import type { Destination, Keyspace, NodeLabel } from './connections-data.ts'

export interface ClusterConnectionsOptions extends OpenTarget {
  /** It must have taken its first snapshot. */
  readonly watch: Pick<TopologyWatch, 'topology' | 'hurry' | 'refresh' | 'lookup'>
  readonly replyTimeoutMs?: number | undefined
}

const REPLY_TIMEOUT_MS = 10_000
const HURRY_MS = 5000
const LOOK_LIMIT_MS = 1000
/** Each server or sentinel that hangs holds a snapshot up, and a failover often has one. */
const SENTINELS_LIMIT_MS = 4000
const LABELS = new WeakMap<Topology, readonly NodeLabel[]>()

/**
 * Connections to all nodes of a deployment, for everything that reads or changes its keys and metrics. They stay in one keyspace for all
 * their life, through redirects, failovers and new sockets. Nothing that it sends is traced.
 */
export class ClusterConnections {
  readonly keyspace: Keyspace
  readonly #options: ClusterConnectionsOptions
  /** All keyspaces of one connection share the sockets and the paces. */
  readonly #pool: NodePool
  readonly #paces: Map<string, Pace>
  /** The replicas that are read in place of their primaries, by shard. */
  readonly #standIns = new Map<string | undefined, NodeLabel>()
  /** The only servers that may be the primary; undefined for any. */
  #memberIds: ReadonlySet<string> | undefined
  #identity: DataIdentity | undefined
  /** By slot, as far as they were asked for in this snapshot. */
  #owners: { readonly topology: Topology; readonly bySlot: Map<number, NodeLabel | undefined> } | undefined

  constructor(
    options: ClusterConnectionsOptions,
    keyspace: Keyspace = { db: 0 },
    pool = new NodePool({
      path: options.path,
      credentials: options.credentials,
      commandTimeoutMs: options.replyTimeoutMs ?? REPLY_TIMEOUT_MS,
    }),
    paces = new Map<string, Pace>(),
  ) {
    this.keyspace = keyspace
    this.#options = options
    this.#pool = pool
    this.#paces = paces
    if (keyspace.fromReplica === true) this.#chooseStandIns()
  }

  /** The same for another keyspace. It is closed together with this one. */
  in(keyspace: Keyspace): ClusterConnections {
    return new ClusterConnections(this.#options, keyspace, this.#pool, this.#paces)
  }

  /**
   * A copy for long work, bound to the data that it leads to now. It follows a failover, but not a server that is told to copy a stranger,
   * and uses no socket whose server can't prove that it holds that data.
   */
  pinned(): ClusterConnections {
    const cluster = this.in(this.keyspace)
    const [primary] = this.#ownPrimaries
    if (this.topology.kind !== 'cluster' && this.keyspace.group === undefined)
      cluster.#memberIds = new Set(
        this.nodes.filter(({ shard }) => shard === primary?.shard).map(({ nodeId }) => nodeId),
      )
    // They vouch for a replica that takes over from a primary that is down already.
    const shardIds = new Set(this.nodes.filter(({ shard }) => shard === primary?.shard).map(({ nodeId }) => nodeId))
    const historyIds = this.topology.nodes.flatMap(({ nodeId, replication }) =>
      shardIds.has(nodeId) ? (replication?.historyId ?? []) : [],
    )
    cluster.#identity = new DataIdentity(
      {
        topology: () => this.#options.watch.topology!,
        isNamedBySentinels: (address) =>
          cluster.sentinelGroup !== undefined && cluster.#ownPrimaries.some((node) => sameAddress(node, address)),
        connect: (address) => this.#pool.shared(...this.#targetAt(address)),
      },
      cluster.primaries[0],
      historyIds,
    )
    return cluster
  }

  /** Why the server that holds these keys must not be used, if it may be an unrelated one. */
  get doubt(): Message | undefined {
    const [primary] = this.primaries
    const doubt = this.topology.nodes.find(({ nodeId }) => nodeId === primary?.nodeId)?.doubt
    return doubt && failureOfDoubt(doubt, primary!).text
  }

  /** Why a pinned copy no longer leads to its data. */
  get breach(): Message | undefined {
    return this.#identity?.breach
  }

  /** Lets a server without cluster mode say who it is now, not only with the first command. @returns `breach` */
  async identify(): Promise<Message | undefined> {
    const [primary] = this.primaries
    if (this.topology.kind !== 'cluster' && primary !== undefined) await unlessLost(this.sharedTo(primary))
    return this.breach
  }

  /** The latest snapshot. */
  get topology(): Topology {
    return this.#identity?.topology ?? this.#options.watch.topology!
  }

  /** What holds these keys. A topology tells that of the server that was asked, which may be a sentinel that watches several kinds. */
  get service(): Service | undefined {
    const { service, kind, nodes, shards } = this.topology
    if (service !== undefined || kind === 'cluster') return service
    const primaryId = this.#onlyPrimaryId()
    const ids = [primaryId, ...(shards.find((shard) => shard.primaryId === primaryId)?.replicaIds ?? [])]
    const id = SERVICE_IDS.find((each) => nodes.some(({ nodeId, server }) => server === each && ids.includes(nodeId)))
    return id && serviceOf(id, 'nodes', false)
  }

  get isClosed(): boolean {
    return this.#pool.isClosed
  }

  get isReadOnly(): boolean {
    return this.#options.path.guard?.isOn === true || this.keyspace.fromReplica === true
  }

  /** All servers, also those that are down: shard by shard, each primary before its replicas. */
  get nodes(): readonly NodeLabel[] {
    const { topology } = this
    if (!LABELS.has(topology)) LABELS.set(topology, labelsOf(topology))
    return LABELS.get(topology)!
  }

  /** Those that hold the keys, also if they are down, or the replicas that stand in for them. Without cluster mode that is one server. */
  get primaries(): readonly NodeLabel[] {
    return this.#ownPrimaries.map((primary) => this.#standIns.get(primary.shard) ?? primary)
  }

  /** The sentinels that decide who the primary of these keys is, if there are any. */
  get sentinelGroup(): SentinelGroup | undefined {
    const { group } = this.keyspace
    return this.topology.sentinelGroups?.find(({ name, primaryId, promotedId = primaryId }) =>
      group === undefined ? promotedId === this.#ownPrimaries[0]?.nodeId : name === group,
    )
  }

  /** By the latest snapshot, which may be some seconds old; undefined if nobody serves the key's slot. */
  ownerOf(key: Bytes): NodeLabel | undefined {
    const { topology } = this
    if (topology.kind !== 'cluster') return this.primaries[0]
    if (this.#owners?.topology !== topology) this.#owners = { topology, bySlot: new Map() }
    const { bySlot } = this.#owners
    const slot = keySlot(key)
    return bySlot.get(slot) ?? bySlot.set(slot, this.#ownerOfSlot(slot)).get(slot)
  }

  #ownerOfSlot(slot: number): NodeLabel | undefined {
    const { shards } = this.topology
    const shard = shards.find(({ slotRanges }) => slotRanges.some(([first, last]) => first <= slot && slot <= last))
    return shard && (this.#standIns.get(shard.letter) ?? this.nodes.find(({ nodeId }) => nodeId === shard.primaryId))
  }

  /** Where commands go now: those for one key, or for any. */
  destinationOf(key?: Bytes): Destination {
    const { kind } = this.topology
    const { seed, watch } = this.#options
    const servers = key === undefined ? this.primaries : [this.ownerOf(key)].filter((owner) => owner !== undefined)
    const primaries = this.#ownPrimaries
    const typed = this.nodes.find(({ nodeId }) => nodeId === watch.lookup(seed)?.nodeId)
    return {
      db: this.keyspace.db,
      group: this.keyspace.group ?? this.sentinelGroup?.name,
      isCluster: kind === 'cluster',
      servers,
      typedReplica:
        typed?.role === 'replica' && !servers.some(({ nodeId }) => nodeId === typed.nodeId)
          ? formatAddress(seed)
          : undefined,
      downPrimaries: primaries.filter((primary) => this.#isDown(primary) && this.#bestReplicaOf(primary) !== undefined),
    }
  }

  /** The label of the node that a redirect names, also if the snapshot doesn't have it yet. */
  labelAt(address: NodeAddress): NodeLabel {
    return (
      this.nodes.find((node) => sameAddress(node, address)) ?? {
        nodeId: '',
        host: address.host,
        port: address.port,
        role: 'unknown',
        shard: undefined,
        colorIndex: undefined,
      }
    )
  }

  /**
   * Whether what is written to a node now will last. A primary that sentinels replace takes writes for some seconds more, and then
   * drops them, so without cluster mode its own word on its role counts for nothing.
   */
  staysPrimary(address: NodeAddress): boolean {
    const { kind, sentinelGroups = [] } = this.topology
    const node = [...this.primaries, ...this.nodes.filter(({ role }) => kind === 'cluster' && role === 'primary')].find(
      (each) => sameAddress(each, address),
    )
    return (
      node !== undefined && !sentinelGroups.some((group) => group.primaryId === node.nodeId && isBeingReplaced(group))
    )
  }

  /** Something says that the snapshot is out of date. */
  markStale(): void {
    this.#options.watch.hurry(HURRY_MS)
  }

  /** Takes a new snapshot, but waits for it only for a moment: a node that hangs holds it up. @returns whether it came */
  refreshTopology(limitMs = LOOK_LIMIT_MS): Promise<boolean> {
    // If no node answers, the old snapshot stays, and the connection shows that it is broken.
    const looked = this.#options.watch.refresh().then(
      () => true,
      () => false,
    )
    return Promise.race([looked, sleep(limitMs, false, { ref: false })])
  }

  /** Takes a snapshot with what the sentinels say from now on. @returns whether one of this group has answered */
  async askSentinels(): Promise<boolean> {
    // The first may join a look that has asked them already.
    await this.refreshTopology(SENTINELS_LIMIT_MS)
    return (
      (await this.refreshTopology(SENTINELS_LIMIT_MS)) &&
      this.sentinelGroup?.sentinels.some(({ opinion }) => opinion !== undefined) === true
    )
  }

  /** Every scan of a node goes through this. */
  paceOf(address: NodeAddress): Pace {
    const name = formatAddress(address)
    if (!this.#paces.has(name)) this.#paces.set(name, new Pace())
    return this.#paces.get(name)!
  }

  /** The connection that everybody shares. It is for short commands that leave no state behind. @throws ConnectFailure */
  async sharedTo(address: NodeAddress): Promise<NodeConnection> {
    return this.#admit(await this.#pool.shared(...this.#targetAt(address)))
  }

  /** A connection of one's own, for WATCH, subscriptions and long replies. The caller closes it. @throws ConnectFailure */
  async open(address: NodeAddress): Promise<NodeConnection> {
    const connection = await this.#pool.open(...this.#targetAt(address))
    await this.#admit(connection).catch((error: unknown) => {
      connection.close()
      throw error
    })
    return connection
  }

  close(): void {
    this.#pool.close()
  }

  async #admit(connection: NodeConnection): Promise<NodeConnection> {
    if (this.topology.kind !== 'cluster') {
      await refuseDoubtful(connection, this).catch(async (error: unknown) => {
        // A job need not wait for a proof if the server has other data anyway.
        const isUnproven = error instanceof ConnectFailure && error.reason === 'unproven-server'
        if (isUnproven && connection.isOpen && this.#identity?.hasServer) await this.#identity.admit(connection)
        throw error
      })
    } else if (this.#identity === undefined) {
      const there = this.topology.nodes.filter((node) => sameAddress(node, connection.address))
      if (there.length > 0 && there.every(({ trouble }) => trouble?.kind === 'wrong-node'))
        throw new ConnectFailure('wrong-node', connection.address, there[0]!.trouble!.detail)
    }
    return this.#identity?.admit(connection) ?? connection
  }

  #targetAt({ host, port }: NodeAddress): [NodeAddress, ConnectionState] {
    const address = { host, port }
    const isClusterReplica =
      this.topology.kind === 'cluster' && [...this.#standIns.values()].some((node) => sameAddress(node, address))
    return [address, { db: this.keyspace.db, isClusterReplica }]
  }

  get #ownPrimaries(): readonly NodeLabel[] {
    const { kind, shards, nodes } = this.topology
    if (kind !== 'cluster') {
      const primaryId = this.#onlyPrimaryId()
      return this.nodes.filter(({ nodeId }) => nodeId === primaryId && this.#memberIds?.has(nodeId) !== false)
    }
    if (this.keyspace.group !== undefined || this.#memberIds !== undefined) return []
    const isEmpty = ({ importing, keyCount = 0, answers }: TopologyNode): boolean =>
      importing.length === 0 && (keyCount === 0 || answers !== true)
    const holders = new Set(
      shards
        .filter(
          ({ primaryId, slotCount }) =>
            slotCount > 0 || nodes.some((node) => node.nodeId === primaryId && !isEmpty(node)),
        )
        .map(({ primaryId }) => primaryId),
    )
    return this.nodes.filter(({ nodeId }) => holders.has(nodeId))
  }

  /** Sentinels may watch several primaries, whose keys have nothing to do with each other, so none is ever guessed. */
  #onlyPrimaryId(): string | undefined {
    const { shards, nodes, sentinelGroups = [] } = this.topology
    const { group } = this.keyspace
    const seedId = this.#seedId
    const strayIds = new Set(nodes.filter(({ doubt }) => doubt === 'stray').map(({ nodeId }) => nodeId))
    const others = shards.filter(({ primaryId }) => !strayIds.has(primaryId))
    const shard =
      shards.length === 1 || others.length === 1
        ? (others[0] ?? shards[0])
        : shards.find(
            ({ primaryId, replicaIds }) => seedId !== undefined && [primaryId, ...replicaIds].includes(seedId),
          )
    const watched = sentinelGroups.find(({ name, primaryId }) =>
      group === undefined ? primaryId === shard?.primaryId : name === group,
    )
    return watched?.promotedId ?? watched?.primaryId ?? (group === undefined ? shard?.primaryId : undefined)
  }

  get #seedId(): string | undefined {
    const { seed, moreSeeds = [], watch } = this.#options
    return [seed, ...moreSeeds].flatMap((address) => watch.lookup(address)?.nodeId ?? [])[0]
  }

  /** A primary that comes back may be empty, so without cluster mode the replica is read until the user says otherwise. */
  #chooseStandIns(): void {
    for (const primary of this.#ownPrimaries) {
      const replica =
        this.topology.kind !== 'cluster' || this.#isDown(primary) ? this.#bestReplicaOf(primary) : undefined
      if (replica !== undefined) this.#standIns.set(primary.shard, replica)
    }
  }

  #isDown({ nodeId }: NodeLabel): boolean {
    return this.topology.nodes.find((node) => node.nodeId === nodeId)?.answers === false
  }

  /** The one that the user connected to, or else the one that has got furthest. */
  #bestReplicaOf({ nodeId: primaryId }: NodeLabel): NodeLabel | undefined {
    const { shards, nodes } = this.topology
    const replicaIds = shards.find((shard) => shard.primaryId === primaryId)?.replicaIds ?? []
    const answering = nodes.filter(
      ({ nodeId, role, answers }) => role === 'replica' && answers === true && replicaIds.includes(nodeId),
    )
    const seedId = this.#seedId
    const best =
      answering.find(({ nodeId }) => nodeId === seedId) ??
      answering.sort((a, b) => (b.replication?.offset ?? 0) - (a.replication?.offset ?? 0))[0]
    return this.nodes.find(({ nodeId }) => nodeId === best?.nodeId)
  }
}

/** Where sentinels don't tell of a failover, all that shows is that they name different primaries. */
function isBeingReplaced({ sentinels, isPartlyKnown }: SentinelGroup): boolean {
  const opinions = sentinels.flatMap(({ opinion }) => opinion ?? [])
  // The leader's failover goes on until each replica follows, which may take minutes after the others have switched.
  const hasSwitchedTo = (promoted: string | undefined): boolean => opinions.some(({ primary }) => primary === promoted)
  return opinions.some(
    ({ isFailingOver, promoted, primary }) =>
      (isFailingOver && !hasSwitchedTo(promoted)) || (isPartlyKnown === true && primary !== opinions[0]!.primary),
  )
}

function labelsOf({ shards, nodes }: Topology): NodeLabel[] {
  const rest = new Map(nodes.map((node) => [node.nodeId, node]))
  const label = ({ nodeId, host, port, role }: TopologyNode, shard?: string, colorIndex?: number): NodeLabel => {
    rest.delete(nodeId)
    return { nodeId, host, port, role, shard, colorIndex }
  }
  const inShards = shards.flatMap(({ letter, colorIndex, primaryId, replicaIds, formerPrimaryIds = [] }) =>
    [primaryId, ...replicaIds, ...formerPrimaryIds].flatMap((nodeId) =>
      rest.has(nodeId) ? [label(rest.get(nodeId)!, letter, colorIndex)] : [],
    ),
  )
  return [
    ...inShards,
    ...[...rest.values()]
      .filter(({ health }) => health !== 'handshake' && health !== 'noaddr')
      .map((node) => label(node)),
  ]
}
