import { sharedName } from '../bus/shared-names.ts'
import { FLAG_FAIL, FLAG_HANDSHAKE, FLAG_MIGRATE_TO, FLAG_PFAIL, FLAG_PRIMARY, FLAG_REPLICA } from './flags.ts'
import type { SlotSpan } from './slot-bitmap.ts'

/** A cluster member as this node sees it (cluster.h, clusterNode). Times are wall-clock milliseconds, 0 for never (`votedMs`: -Infinity). */
export interface ClusterNode {
  id: string
  readonly createdMs: number
  flags: number
  configEpoch: bigint
  slotCount: number
  /** If the node has slots, they all lie between `lowestSlot` and `highestSlot`. */
  lowestSlot: number
  highestSlot: number
  /** The node's slots in the format of the wire, cached until one of them changes. */
  slotSpan: SlotSpan | undefined
  readonly replicas: ClusterNode[]
  /** Undefined for a primary, and for a replica whose primary we don't know. */
  replicaOf: ClusterNode | undefined
  lastInPingGossip: number
  pingSentMs: number
  pongReceivedMs: number
  dataReceivedMs: number
  failMs: number
  votedMs: number
  orphanedMs: number
  offset: bigint
  ip: string
  hostname: string
  shardId: string
  /** The client port of the same kind as the bus: with `tls-cluster`, the TLS port. */
  port: number
  /** The client port of the other kind, or 0. See `clientPortOf`. */
  plainPort: number
  busPort: number
  link: ClusterLink | undefined
  inboundLink: ClusterLink | undefined
  /** The nodes that report this one as failing, with the time of their last report. Undefined until the first report. */
  failReports: Map<ClusterNode, number> | undefined
  /** The cron tick at which this node is checked next (`Supervision`). */
  supervisedAtTick: number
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
  return {
    id: sharedName(id),
    createdMs: nowMs,
    flags,
    configEpoch: 0n,
    slotCount: 0,
    lowestSlot: 0,
    highestSlot: -1,
    slotSpan: undefined,
    replicas: [],
    replicaOf: undefined,
    lastInPingGossip: 0,
    pingSentMs: 0,
    pongReceivedMs: 0,
    dataReceivedMs: 0,
    failMs: 0,
    votedMs: -Infinity,
    orphanedMs: 0,
    offset: 0n,
    ip: '',
    hostname: '',
    shardId: '',
    port: 0,
    plainPort: 0,
    busPort: 0,
    link: undefined,
    inboundLink: undefined,
    failReports: undefined,
    supervisedAtTick: 0,
  }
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
  primary.replicas.push(replica)
  primary.flags |= FLAG_MIGRATE_TO
}

export function removeReplica(primary: ClusterNode, replica: ClusterNode): void {
  const at = primary.replicas.indexOf(replica)
  if (at === -1) return
  primary.replicas.splice(at, 1)
  if (primary.replicas.length === 0) primary.flags &= ~FLAG_MIGRATE_TO
}

export function countWorkingReplicas(primary: ClusterNode): number {
  return primary.replicas.filter((replica) => !isFailed(replica)).length
}
