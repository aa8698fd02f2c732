import type { NodeTrouble, ServerDoubt } from '../client/node-trouble.ts'
import type { Message } from '../shared/message.ts'
import type { SlotRange } from '../shared/slots.ts'
import type { ReplicationFacts } from './replication/replication-data.ts'
import type { SentinelGroup } from './sentinel/sentinel-data.ts'
import type { Service } from '../shared/service/service-data.ts'
import type { PodPlace } from '../shared/kube.ts'

/**
 * What kind of server the seed is. `replication`: a primary with replicas, or one of the replicas, without cluster mode.
 * `sentinel`: a sentinel, shown with the servers it watches.
 */
export type ServerKind = 'cluster' | 'replication' | 'sentinel' | 'standalone'

/** What is known about a cluster at one moment. Plain data: it goes to the renderer as it is. */
export interface Topology {
  /** When the topology was read, in Unix ms. */
  readonly takenAtMs: number
  readonly kind: ServerKind
  /** As the asked node sees it; 'unknown' if it does not say. */
  readonly state: 'ok' | 'fail' | 'unknown'
  /** The address of the node whose view of the cluster this is. */
  readonly viewOf: string
  readonly currentEpoch: string
  readonly slotsAssigned: number
  /** Assigned slots whose primary works: the asked node does not suspect it, and can reach it or we can. */
  readonly slotsServed: number
  /** Number of nodes on which the nodes' own views have differed for some seconds. */
  readonly disputedCount?: number | undefined
  /** Commands that the user may not run, `INFO` for example. What they would tell is missing here. Undefined if there are none. */
  readonly barred?: readonly string[] | undefined
  /** Undefined for Redis and Valkey that their users run. */
  readonly service?: Service | undefined
  /** The sentinels that watch these servers, by the name of the primary. Undefined if there are none. */
  readonly sentinelGroups?: readonly SentinelGroup[] | undefined
  readonly shards: readonly Shard[]
  readonly nodes: readonly TopologyNode[]
}

/** A primary with its replicas. A shard keeps its letter as long as the connection is open. */
export interface Shard {
  /** "A", "B", … "Z", "AA". Given out by first slot, and stable from then on. */
  readonly letter: string
  /** Index into the palette, stable like the letter. */
  readonly colorIndex: number
  readonly primaryId: string
  readonly replicaIds: readonly string[]
  /** Failed primaries of this shard that were replaced by a replica and have no slots any more. Undefined if there are none. */
  readonly formerPrimaryIds?: readonly string[] | undefined
  /** Inclusive [first, last] pairs, ascending. */
  readonly slotRanges: readonly SlotRange[]
  readonly slotCount: number
}

export interface TopologyNode {
  readonly nodeId: string
  /** The host to connect to, in the form the cluster prefers: IP address or host name. */
  readonly host: string
  /** Its IP address, if `host` is something else. CLUSTER MEET and MIGRATE use it. */
  readonly ip?: string | undefined
  readonly port: number
  readonly busPort: number
  readonly hostname: string
  /** Only through Kubernetes. */
  readonly pod?: PodPlace | undefined
  readonly role: 'primary' | 'replica' | 'unknown'
  /** The node it copies. Without cluster mode, that may be a replica too. */
  readonly primaryId: string | undefined
  /** ok: it answers and is not suspected. pfail, fail, handshake, noaddr: from gossip. unreachable: we cannot reach it. unknown: not asked. */
  readonly health: 'ok' | 'pfail' | 'fail' | 'handshake' | 'noaddr' | 'unreachable' | 'unknown'
  /** Why it is not ok, in English; undefined if unknown. */
  readonly reason: Message | undefined
  /** Whether it answered when we last asked; undefined if never asked. */
  readonly answers?: boolean | undefined
  /** The reason as data. */
  readonly trouble?: NodeTrouble | undefined
  readonly linkState: 'connected' | 'disconnected'
  readonly configEpoch: string
  readonly migrating: readonly { readonly slot: number; readonly toNodeId: string }[]
  readonly importing: readonly { readonly slot: number; readonly fromNodeId: string }[]
  readonly keyCount: number | undefined
  /** How many bytes a replica is behind its primary; undefined if one of them could not be asked. */
  readonly replicationLagBytes: number | undefined
  /** Only without cluster mode, and only if the node answers. */
  readonly replication?: ReplicationFacts | undefined
  /** Only without cluster mode. Its keys are neither read nor written then. */
  readonly doubt?: ServerDoubt | undefined
  /** Of the server that was checked. Only with replicas or sentinels. */
  readonly runId?: string | undefined
  readonly version: string | undefined
  /** "slotscope", "redis" or "valkey"; undefined if unknown. */
  readonly server: string | undefined
}
