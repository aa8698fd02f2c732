import { sharedName } from '../bus/shared-names.ts'
import type { Census } from './census.ts'
import type { FailureReports } from './failure-reports.ts'
import { FLAG_FAIL, FLAG_HANDSHAKE, FLAG_MIGRATE_TO, FLAG_PFAIL, FLAG_PRIMARY, FLAG_REPLICA } from './flags.ts'
import type { SlotSpan } from './slot-bitmap.ts'

const NO_REPLICAS: readonly ClusterNode[] = []

/** A cluster member as this node sees it (cluster.h, clusterNode). Times are wall-clock milliseconds, 0 for never (`votedMs`: -Infinity). */
export class ClusterNode {
  // What gossip reads comes first, so that it lies together in memory.
  id: string
  #flags: number
  pingSentMs = 0
  pongReceivedMs = 0
  /** Undefined until the first report. */
  failReports: FailureReports | undefined = undefined
  lastInPingGossip = 0
  link: ClusterLink | undefined = undefined
  ip = ''
  /** The client port of the same kind as the bus: with `tls-cluster`, the TLS port. */
  port = 0
  /** The client port of the other kind, or 0. See `clientPortOf`. */
  plainPort = 0
  busPort = 0

  /** The cron tick at which this node is checked next (`Supervision`). */
  supervisedAtTick = 0
  inboundLink: ClusterLink | undefined = undefined
  dataReceivedMs = 0
  /** Under which its reports about others are kept. Undefined until its first. */
  reporterNumber: number | undefined = undefined
  configEpoch = 0n
  offset = 0n
  #slotCount = 0
  /** If the node has slots, they all lie between `lowestSlot` and `highestSlot`. */
  lowestSlot = 0
  highestSlot = -1
  /** The node's slots in the format of the wire, cached until one of them changes. */
  slotSpan: SlotSpan | undefined = undefined
  /** Undefined for a primary, and for a replica whose primary we don't know. */
  replicaOf: ClusterNode | undefined = undefined
  /** Whose replica it was before it became a primary. */
  promotedFrom: ClusterNode | undefined = undefined
  #replicas = NO_REPLICAS
  hostname = ''
  /** Its name in the log. */
  nodename = ''
  /** It has said so. Before Redis 7.0, a node drops a heartbeat with extensions. */
  takesExtensions = false
  shardId = ''
  readonly createdMs: number
  failMs = 0
  votedMs = -Infinity
  orphanedMs = 0
  #census: Census | undefined = undefined

  constructor(id: string, flags: number, nowMs: number) {
    this.id = sharedName(id)
    this.#flags = flags
    this.createdMs = nowMs
  }

  get flags(): number {
    return this.#flags
  }

  set flags(flags: number) {
    if (flags !== this.#flags) this.#change(flags, this.#slotCount, this.#replicas)
  }

  get slotCount(): number {
    return this.#slotCount
  }

  set slotCount(slotCount: number) {
    this.#change(this.#flags, slotCount, this.#replicas)
  }

  get replicas(): readonly ClusterNode[] {
    return this.#replicas
  }

  set replicas(replicas: readonly ClusterNode[]) {
    this.#change(this.#flags, this.#slotCount, replicas)
  }

  /** Has the node counted in `census` from now on, or nowhere. */
  countIn(census: Census | undefined): void {
    this.#census?.count(this, -1)
    this.#census = census
    this.#census?.count(this, 1)
  }

  /** The only place that changes what the census depends on, so its counts can't go stale. */
  #change(flags: number, slotCount: number, replicas: readonly ClusterNode[]): void {
    this.#census?.count(this, -1)
    this.#flags = flags
    this.#slotCount = slotCount
    this.#replicas = replicas
    this.#census?.count(this, 1)
  }
}

/** One TCP connection of the bus as the core knows it; the socket behind it belongs to the adapter. */
export interface ClusterLink {
  readonly id: number
  readonly inbound: boolean
  readonly createdMs: number
  /** Undefined for an inbound link whose sender has not introduced itself yet. */
  node: ClusterNode | undefined
  connected: boolean
  /** Our own address on this connection; empty until it is known. */
  localIp: string
  /** The peer's address on this connection; empty until it is known. */
  remoteIp: string
}

export function createNode(id: string, flags: number, nowMs: number): ClusterNode {
  return new ClusterNode(id, flags, nowMs)
}

export function isPrimary(node: ClusterNode): boolean {
  return (node.flags & FLAG_PRIMARY) !== 0
}

export function isReplica(node: ClusterNode): boolean {
  return (node.flags & FLAG_REPLICA) !== 0
}

export function isFailed(node: ClusterNode): boolean {
  return (node.flags & FLAG_FAIL) !== 0
}

export function isTimedOut(node: ClusterNode): boolean {
  return (node.flags & FLAG_PFAIL) !== 0
}

export function inHandshake(node: ClusterNode): boolean {
  return (node.flags & FLAG_HANDSHAKE) !== 0
}

/** The primary of the node's shard: the node itself or the one it follows. Undefined if that is unknown. */
export function shardPrimary(node: ClusterNode): ClusterNode | undefined {
  return isPrimary(node) ? node : node.replicaOf
}

export function addReplica(primary: ClusterNode, replica: ClusterNode): void {
  if (primary.replicas.includes(replica)) return
  primary.replicas = primary.replicas.concat(replica)
  primary.flags |= FLAG_MIGRATE_TO
}

export function removeReplica(primary: ClusterNode, replica: ClusterNode): void {
  if (!primary.replicas.includes(replica)) return
  primary.replicas = primary.replicas.filter((other) => other !== replica)
  if (primary.replicas.length === 0) primary.flags &= ~FLAG_MIGRATE_TO
}

export function countWorkingReplicas(primary: ClusterNode): number {
  return primary.replicas.filter((replica) => !isFailed(replica)).length
}
