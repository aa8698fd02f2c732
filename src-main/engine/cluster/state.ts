import type { MessageType } from '../bus/message.ts'
import type { ClusterLink, ClusterNode } from './node.ts'
import { NodeTable } from './node-table.ts'
import type { ReplicaSpread } from './replica-spread.ts'
import { Supervision } from './supervision.ts'
import { SLOT_COUNT } from '../../shared/key-slot.ts'

/** A replica's bid to replace its failed primary (cluster.h, failover_auth_*). */
export interface ElectionState {
  /** When the last election started, or the next one will start; wall-clock ms. */
  startMs: number
  sent: boolean
  rank: number
  epoch: bigint
  readonly voters: Set<string>
  cantReason: CantFailoverReason
  cantLoggedMs: number
}

export type CantFailoverReason = 'none' | 'data-flaw' | 'data-age' | 'waiting-delay' | 'expired' | 'waiting-votes'

/** A failover that an operator asked for (cluster.h, mf_*). */
export interface ManualFailoverState {
  /** 0 if none is in progress. */
  endMs: number
  /** On the primary: the replica that wants to take over, even if it has been forgotten since. Writes are held while this is set. */
  replica: ClusterNode | undefined
  /** On the replica: the offset to reach. Undefined until the paused primary has told it. */
  primaryOffset: bigint | undefined
  /** On the replica: the election may start. */
  canStart: boolean
}

/** Work put off to the end of the step (cluster.c, clusterDoBeforeSleep). */
export interface Todo {
  handleFailover: boolean
  handleManualFailover: boolean
  updateState: boolean
  saveConfig: boolean
  fsyncConfig: boolean
  /** The next save by a cron also syncs. For changes that must not be lost but come too often to sync each one. */
  syncSoon: boolean
  broadcastPong: boolean
}

export interface MessageCounts {
  readonly sent: Map<MessageType, number>
  readonly received: Map<MessageType, number>
}

/** Everything one node believes about the cluster (cluster.h, clusterState). */
export interface ClusterState {
  readonly nodes: NodeTable
  readonly myself: ClusterNode
  currentEpoch: bigint
  lastVoteEpoch: bigint
  state: 'ok' | 'fail'
  /** The number of primaries with at least one slot. */
  size: number
  readonly slotOwners: (ClusterNode | undefined)[]
  /** The number of slots that have an owner. */
  assignedSlots: number
  readonly migratingTo: Map<number, ClusterNode>
  readonly importingFrom: Map<number, ClusterNode>
  /** 1 for slots that their recorded owner has stopped claiming. An UPDATE must not repeat such a claim. */
  readonly ownerNotClaiming: Uint8Array
  /** Forgotten node ids, with the wall-clock ms at which their ban ends. */
  readonly blacklist: Map<string, number>
  readonly links: Map<number, ClusterLink>
  nextLinkId: number
  /** Nodes added in this step. They are dialled at its end instead of at the next cron. */
  readonly undialled: Set<ClusterNode>
  /** Nodes whose handshake has just ended, with the time it ended. Gossip tells about them first. */
  readonly newcomers: Map<ClusterNode, number>
  /** True while there are newcomers that haven't been announced to all nodes yet. */
  announceNewcomers: boolean
  /** The primary that the node was last told to replicate from, as `host:port`. */
  replicatingFrom: string | undefined
  readonly election: ElectionState
  readonly manualFailover: ManualFailoverState
  readonly todo: Todo
  readonly counts: MessageCounts
  /** Nodes with the PFAIL flag. Every heartbeat reports all of them. */
  readonly suspects: Set<ClusterNode>
  /** How many nodes have a `reporterNumber`, or have had one. */
  reporterCount: number
  readonly supervision: Supervision
  /** How replicas are spread over primaries. Undefined after a change, until it is counted again. */
  replicaSpread: ReplicaSpread | undefined
  /** When the configuration was last saved; wall-clock ms. */
  savedMs: number
  linksOverBufferLimit: number
  packetsRejected: number
  cronIteration: number
  pingsSent: number
  firstStateUpdateMs: number | undefined
  /** When we last found ourselves in a minority; -Infinity if we never did. */
  amongMinorityMs: number
  /** Whether `nodes.conf` made this node the primary of slots when it started. */
  readonly startedWithSlots: boolean
}

/** The state of a node that knows only itself. */
export function createState(myself: ClusterNode, startedWithSlots: boolean): ClusterState {
  const nodes = new NodeTable()
  nodes.add(myself)
  return {
    nodes,
    myself,
    currentEpoch: 0n,
    lastVoteEpoch: 0n,
    state: 'fail',
    size: 1,
    slotOwners: new Array<ClusterNode | undefined>(SLOT_COUNT).fill(undefined),
    assignedSlots: 0,
    migratingTo: new Map(),
    importingFrom: new Map(),
    ownerNotClaiming: new Uint8Array(SLOT_COUNT),
    blacklist: new Map(),
    links: new Map(),
    nextLinkId: 1,
    undialled: new Set(),
    newcomers: new Map(),
    announceNewcomers: false,
    replicatingFrom: undefined,
    election: {
      startMs: -Infinity,
      sent: false,
      rank: 0,
      epoch: 0n,
      voters: new Set(),
      cantReason: 'none',
      cantLoggedMs: -Infinity,
    },
    manualFailover: { endMs: 0, replica: undefined, primaryOffset: undefined, canStart: false },
    todo: {
      handleFailover: false,
      handleManualFailover: false,
      updateState: false,
      saveConfig: false,
      fsyncConfig: false,
      syncSoon: false,
      broadcastPong: false,
    },
    counts: { sent: new Map(), received: new Map() },
    suspects: new Set(),
    reporterCount: 0,
    supervision: new Supervision(),
    replicaSpread: undefined,
    savedMs: -Infinity,
    linksOverBufferLimit: 0,
    packetsRejected: 0,
    cronIteration: 0,
    pingsSent: 0,
    firstStateUpdateMs: undefined,
    amongMinorityMs: -Infinity,
    startedWithSlots,
  }
}
