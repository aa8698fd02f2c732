import { randomUUID } from 'node:crypto'
import { Refusal } from '../contract/errors.ts'
import type { ConnectionInfo } from '../contract/model.ts'
import type { Emit } from '../contract/session.ts'
import { formatAddress, sameAddress, type NodeAddress } from '../shared/address.ts'
import { ClusterClient } from '../client/router/cluster-client.ts'
import { failureOfDoubt, ConnectFailure } from '../client/connect-failure.ts'
import type { NetworkPath } from '../client/transport/network-path.ts'
import { targetOfProfile } from '../profiles/profile-path.ts'
import type { ConnectionProfile, ConnectionSecrets } from '../profiles/profile.ts'
import type { Credentials } from '../client/credentials.ts'
import { OutdatedClient } from '../lab/outdated-client.ts'
import { ClusterConnections } from '../topology/connections/cluster-connections.ts'
import type { Keyspace } from '../topology/connections/connections-data.ts'
import { isSameCluster, membershipOf } from '../topology/same-cluster.ts'
import { PrimaryFinder } from '../topology/sentinel/primary-finder.ts'
import type { Topology, TopologyNode } from '../topology/topology.ts'
import { TopologyWatch } from '../topology/topology-watch.ts'
import { TraceLog } from '../client/router/trace-log.ts'
import type { NodeAccess, Target } from '../client/target.ts'
import { isSameMessage, type Message } from '../shared/message.ts'
import { routeTextOf } from './connection-route.ts'
import { checkGroup, checkKeyspace } from './keyspace-check.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import { feedTraces } from './trace-feed.ts'

/** The lab has no use for blocking commands, and one that hangs would hold up all later ones. */
const LAB_TIMEOUT_MS = 10_000

export interface ConnectionRequest {
  readonly profile: ConnectionProfile
  readonly secrets: ConnectionSecrets
  readonly profileId?: string | undefined
  readonly sandboxId?: string | undefined
}

/** The properties of a connection that can change while it is open. */
export type ConnectionMarks = Partial<Pick<ConnectionInfo, 'name' | 'environment' | 'readOnly'>> & {
  readonly color?: number | null | undefined
}

/** One open connection: the cluster's live topology, its traces, and the network path and credentials for its nodes. */
export class ConnectionEntry {
  readonly connectionId = randomUUID()
  readonly traceLog = new TraceLog()
  readonly watch: TopologyWatch
  readonly credentials: Credentials | undefined
  readonly #sentinelCredentials: Credentials | undefined
  readonly #path: NetworkPath
  readonly #request: ConnectionRequest
  readonly #onStatus: () => void
  readonly #endFeed: () => void
  readonly #closeListeners = new Set<() => void | Promise<void>>()
  #profile: ConnectionProfile
  readonly #reach: ClusterConnections
  /** The snapshot's kind doesn't tell this while no sentinel answers. */
  #isToSentinel = false
  /** Once set it stays, whatever groups the sentinels get or lose. */
  #group: string | undefined
  #status: ConnectionInfo['status'] = 'connecting'
  #statusSinceMs = Date.now()
  #reason: Message | undefined
  /** Kind, address and group, as the pages know them. */
  #told = ''
  #lastSnapshot: Topology | undefined
  /** Until the user turns read-only off. */
  #hasChangedCluster = false

  /** @throws ConnectFailure if a certificate or key file cannot be read */
  constructor(request: ConnectionRequest, emit: Emit, onStatus: () => void) {
    const { profile, secrets } = request
    const { connectionId } = this
    this.#request = request
    this.#profile = profile
    this.#onStatus = onStatus
    const target = targetOfProfile(profile, secrets)
    this.#path = target.path
    this.credentials = target.credentials
    this.#sentinelCredentials = target.sentinelCredentials
    this.#group = profile.sentinelGroup
    this.watch = new TopologyWatch({
      ...target,
      allowStandalone: true,
      onChange: (topology) => {
        this.#noteCluster(topology)
        this.#noteGroups(topology)
        this.#setStatus('open')
        this.#noteKind(topology.kind)
        emit('topology.changed', { connectionId, topology })
      },
      onFailure: (failure) =>
        failure === undefined ? this.#setStatus('open') : this.#setStatus('broken', failure.text),
    })
    this.#reach = new ClusterConnections({ ...target, watch: this.watch })
    this.#endFeed = feedTraces(this.traceLog, (batch) => emit('trace.batch', { connectionId, ...batch }))
  }

  get info(): ConnectionInfo {
    const { name, seeds, username, environment, color, readOnly, tls, natMap } = this.#profile
    const { host, port } = this.#address
    return {
      connectionId: this.connectionId,
      name: name ?? formatAddress(seeds[0]!),
      host,
      port,
      username,
      db: this.#keyspace.db,
      sentinel: this.#isToSentinel
        ? {
            group: this.#group,
            username: this.#profile.sentinelUsername,
            hasPassword: Boolean(this.#sentinelCredentials?.password),
          }
        : undefined,
      kind: this.watch.topology?.kind ?? 'cluster',
      status: this.#status,
      statusSinceMs: this.#statusSinceMs,
      reason: this.#reason ?? (this.#hasChangedCluster ? serviceMessages.otherCluster : undefined),
      sandboxId: this.#request.sandboxId,
      profileId: this.#request.profileId,
      environment,
      color,
      readOnly,
      tls,
      hasPassword: Boolean(this.credentials?.password) && this.credentials?.renewal === undefined,
      profile: this.#profile,
      secretNames: Object.entries(this.#request.secrets).flatMap(([name, secret]) => (secret ? [name] : [])),
      via: {
        tls: tls !== undefined,
        tunnel: routeTextOf(this.#profile),
        mappedCount: natMap.length,
      },
    }
  }

  /** The first seed, unless it has left the cluster. */
  get #address(): NodeAddress {
    const seed = this.#profile.seeds[0]!
    return this.watch.topology?.kind === 'cluster' && this.watch.lookup(seed) === undefined
      ? this.watch.viewedNode
      : seed
  }

  /** What trib needs to reach this cluster. Read-only mode applies to it too. */
  get access(): NodeAccess & { readonly seed: NodeAddress } {
    return { seed: this.#home, credentials: this.credentials, path: this.#path }
  }

  /** The whole deployment, with all Sentinel groups. Without cluster mode only the topology remembers a replica that has lost its link. */
  get target(): Target {
    const { topology, viewedNode } = this.watch
    const { nodes = [], sentinelGroups = [] } = topology ?? {}
    const members = [...sentinelGroups.flatMap(({ sentinels }) => sentinels), ...nodes.filter(({ doubt }) => !doubt)]
    // A missing node of a cluster may be at a seed now. Otherwise a seed that no node lists has been removed.
    const seeds = nodes.some(({ answers }) => answers === false) ? this.#profile.seeds : []
    const known = topology?.kind === 'cluster' ? seeds : members
    return {
      seed: this.#path.natMap.announcedOf(viewedNode),
      moreSeeds: known.map(({ host, port }) => ({ host, port })),
      path: this.#path,
      credentials: this.credentials,
      sentinelCredentials: this.#sentinelCredentials,
    }
  }

  get lostNodes(): TopologyNode[] {
    const { nodes = [] } = this.watch.topology ?? {}
    return nodes.filter(({ health }) => ['fail', 'pfail', 'unreachable', 'noaddr'].includes(health))
  }

  /** The seeds and mapped addresses at which the cluster lists no node. Nodes that have moved may run there. */
  get unlistedAddresses(): NodeAddress[] {
    const known = [this.#home, ...(this.watch.topology?.nodes ?? [])].map((at) => this.#path.natMap.actualOf(at))
    return [...this.#profile.seeds, ...this.#path.natMap.entries.map(({ actual }) => actual)].filter(
      (address) => !known.some((each) => sameAddress(each, address)),
    )
  }

  /** Connections to its nodes for metrics, which need no Sentinel group. @throws Refusal before the first snapshot */
  get reach(): ClusterConnections {
    if (this.watch.topology === undefined) throw new Refusal('REFUSED', serviceMessages.noSnapshotYet)
    return this.#reach.in(this.#keyspace)
  }

  /** Connections to the keys of one database and group; by default the connection's own. @throws Refusal if the group is missing or unknown */
  reachOf(asked: Keyspace = this.#keyspace): ClusterConnections {
    const { reach } = this
    const keyspace = { ...asked, group: asked.group ?? this.#group }
    checkGroup(keyspace.group, this.#isToSentinel ? this.#groupNames : undefined, formatAddress(this.#address))
    return reach.in(keyspace)
  }

  get #keyspace(): Keyspace {
    return { db: this.#profile.db ?? 0, group: this.#group }
  }

  get #groupNames(): string[] {
    return this.watch.topology?.sentinelGroups?.map(({ name }) => name) ?? []
  }

  /** Whether a terminal on this address talks to a sentinel, which has its own login and no databases. */
  isSentinelAt(address: NodeAddress): boolean {
    const named = this.watch.topology?.sentinelGroups?.flatMap(({ sentinels }) => sentinels) ?? []
    return (
      [...named, ...(this.#isToSentinel ? this.#profile.seeds : [])].some((each) => sameAddress(each, address)) &&
      this.watch.lookup(address) === undefined
    )
  }

  /** Reads the topology for the first time. @throws ConnectFailure, or a Refusal of the group or the database */
  async open(): Promise<void> {
    await this.watch.start()
    if (this.#group !== undefined || !this.#isToSentinel) await checkKeyspace(this.reachOf())
    this.#setStatus('open')
  }

  /** Changes the connection's properties. Read-only mode applies at once, also to clients that are already open. */
  mark({ name, environment, color, readOnly }: ConnectionMarks): void {
    const before = this.#profile
    this.#profile = {
      ...before,
      name: name === undefined ? before.name : name === '' ? undefined : name,
      environment: environment ?? before.environment,
      color: color === undefined ? before.color : (color ?? undefined),
      readOnly: readOnly ?? before.readOnly,
    }
    this.#hasChangedCluster &&= this.#profile.readOnly
    this.#path.guard?.turn(this.#profile.readOnly)
    this.#onStatus()
  }

  /**
   * A separate client for one terminal. Its commands appear in this connection's traces.
   * @throws ConnectFailure for a machine that the cluster names but the user has not trusted
   */
  newClient(node: NodeAddress | undefined, followsPrimary = false): ClusterClient {
    if (node !== undefined && this.#path.isForeign(node)) throw new ConnectFailure('foreign', node, '')
    const seed = node ?? this.#home
    const homeId = node === undefined ? this.watch.lookup(seed)?.nodeId : undefined
    if (this.watch.topology?.nodes.some(({ nodeId, doubt }) => nodeId === homeId && doubt === 'stray'))
      throw failureOfDoubt('stray', seed)
    return new ClusterClient({
      seed,
      mode: 'follow',
      credentials:
        !followsPrimary && this.isSentinelAt(seed) ? (this.#sentinelCredentials ?? this.credentials) : this.credentials,
      path: this.#path,
      traceLog: this.traceLog,
      directory: this.watch,
    })
  }

  /**
   * Finds the primary that sentinels watch under a name. Without a name: that of the connection's group.
   * @returns undefined if it has none
   * @throws Refusal if no sentinel knows the name
   */
  newPrimaryFinder(name = this.#group): PrimaryFinder | undefined {
    if (name === undefined) return undefined
    checkGroup(name, this.#groupNames, formatAddress(this.#address))
    const sentinels = this.watch
      .topology!.sentinelGroups!.find((each) => each.name === name)!
      .sentinels.filter(({ trouble }) => trouble?.kind !== 'wrong-server')
      .map(({ host, port }) => ({ host, port }))
    // A user without SENTINEL SENTINELS learns of no others than those that were typed.
    return new PrimaryFinder({
      name,
      sentinels: [
        ...sentinels,
        ...(this.#isToSentinel
          ? this.#profile.seeds.filter((seed) => !sentinels.some((each) => sameAddress(each, seed)))
          : []),
      ],
      path: this.#path,
      credentials: this.#sentinelCredentials ?? this.credentials,
    })
  }

  /** A client whose slot table can be made wrong on purpose. Its commands appear in this connection's traces. */
  newOutdatedClient(): OutdatedClient {
    const { credentials, traceLog, watch } = this
    return new OutdatedClient(
      {
        seed: this.#home,
        db: this.#profile.db,
        credentials,
        path: this.#path,
        traceLog,
        directory: watch,
        commandTimeoutMs: LAB_TIMEOUT_MS,
      },
      watch,
    )
  }

  /**
   * Calls `listener` once when the connection is closed. The network path stays open until the listener is done.
   * @returns a function that removes the listener
   */
  onClosed(listener: () => void | Promise<void>): () => void {
    this.#closeListeners.add(listener)
    return () => this.#closeListeners.delete(listener)
  }

  async close(): Promise<void> {
    this.watch.stop()
    this.#endFeed()
    const ends = [...this.#closeListeners].map((listener) => listener())
    this.#closeListeners.clear()
    await Promise.allSettled(ends)
    this.#reach.close()
    this.#path.close()
  }

  /**
   * The node to start from, with the address that the cluster announces for it. This is the first seed, or another node if that one
   * does not answer. Behind a sentinel it is the primary of the connection's group, and without a group the sentinel itself.
   */
  get #home(): NodeAddress {
    const { topology, viewedNode } = this.watch
    if (!this.#isToSentinel) return this.#path.natMap.announcedOf(viewedNode)
    return (
      (this.#group === undefined ? undefined : this.reach.primaries[0]) ??
      (topology?.kind === 'sentinel' ? viewedNode : this.#address)
    )
  }

  /** Name and environment were chosen for the first cluster, so edits and terminals must not go on in another one unasked. */
  #noteCluster(topology: Topology): void {
    const before = this.#lastSnapshot
    this.#lastSnapshot = topology
    if (before?.kind !== 'cluster' || topology.kind !== 'cluster' || this.#request.sandboxId !== undefined) return
    const now = membershipOf(topology)
    if (now.owners.length === 0 || isSameCluster(before, now)) return
    this.#hasChangedCluster = true
    this.mark({ readOnly: true })
  }

  #noteGroups({ kind, sentinelGroups = [] }: Topology): void {
    this.#isToSentinel ||= kind === 'sentinel'
    if (kind === 'sentinel' && sentinelGroups.length === 1) this.#group ??= sentinelGroups[0]!.name
  }

  /** A server without replicas gets its first one, for example, or the node by which it was connected leaves the cluster. */
  #noteKind(kind: ConnectionInfo['kind']): void {
    const { host, port } = this.#address
    const told = `${kind} ${host}:${port} ${this.#group}`
    if (this.#told === told) return
    this.#told = told
    this.#onStatus()
  }

  #setStatus(status: ConnectionInfo['status'], reason?: Message): void {
    if (this.#status === status && isSameMessage(this.#reason, reason)) return
    if (this.#status !== status) this.#statusSinceMs = Date.now()
    this.#status = status
    this.#reason = reason
    this.#onStatus()
  }
}
