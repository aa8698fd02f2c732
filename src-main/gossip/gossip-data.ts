import type { LearningWay, NewsKind, PacketType } from '../engine/bus/bus-report.ts'
import type { Message } from '../shared/message.ts'
import type { FaultKind } from '../simulator/faults/fault.ts'

/* What the gossip inspector shows, as plain data. Times are milliseconds since the watching or the simulation began. Nodes go by their names. */

export type { LearningWay, NewsKind, PacketType }
export type SimulatedFaultKind = FaultKind

export interface PacketRow {
  readonly packetId: number
  readonly atMs: number
  readonly type: PacketType
  /** Undefined if the packet can't be read. */
  readonly from: string | undefined
  readonly to: string
  readonly sizeBytes: number
  /** Of a heartbeat: its gossip entries, and how many of them say PFAIL or FAIL. */
  readonly gossip?: { readonly entries: number; readonly doubts: number }
  /** Of FAIL and UPDATE. */
  readonly about?: string
  /** Of a request for votes and of a vote. */
  readonly epoch?: string
}

/** As cluster.h names them. */
export type FieldName =
  | 'sig'
  | 'totlen'
  | 'ver'
  | 'port'
  | 'type'
  | 'count'
  | 'currentEpoch'
  | 'configEpoch'
  | 'offset'
  | 'sender'
  | 'myslots'
  | 'slaveof'
  | 'myip'
  | 'extensions'
  | 'pport'
  | 'cport'
  | 'flags'
  | 'state'
  | 'mflags'
  | 'fail.nodename'
  | 'update.configEpoch'
  | 'update.nodename'
  | 'update.slots'
  | 'publish.channel'
  | 'publish.message'
  | 'module.id'
  | 'module.type'
  | 'ext.hostname'
  | 'ext.shard_id'
  | 'ext.forgotten_node'

export interface PacketField {
  readonly name: FieldName
  /** Undefined where the place depends on what comes before. */
  readonly atByte: number | undefined
  readonly value: string
  /** The node whose id the value is. */
  readonly node?: string
}

export interface GossipLine {
  readonly node: string
  readonly nodeId: string
  readonly address: string
  readonly flags: string
  readonly isDoubted: boolean
  /** Whole seconds before the packet arrived. Undefined if no ping waits for its answer, or if no pong ever came. */
  readonly pingAgeS: number | undefined
  readonly pongAgeS: number | undefined
}

export interface PacketDetails extends PacketRow {
  readonly parts: { readonly headerBytes: number; readonly slotsBytes: number; readonly bodyBytes: number }
  readonly fields: readonly PacketField[]
  readonly lines: readonly GossipLine[]
  /** Only the start of it was kept, or nothing. */
  readonly isCut: boolean
  /** Why a node rejects it. */
  readonly rejection: string | undefined
}

export interface NewsRow {
  readonly newsId: number
  readonly kind: NewsKind
  readonly about: string
  /** Of `follows`. */
  readonly primary: string | undefined
  readonly firstMs: number
  readonly lastMs: number
  readonly known: number
  /** The nodes that could have known it when the last one learned it. */
  readonly audience: number
}

export interface Learner {
  readonly node: string
  readonly afterMs: number
  readonly way: LearningWay
  readonly from: string | undefined
  readonly by: PacketType | undefined
  /** Only the packets of the first learners are kept. */
  readonly packetId: number | undefined
}

export interface Spread extends NewsRow {
  /** In the order in which they learned it. */
  readonly learners: readonly Learner[]
  /** Nodes that ran at that time and have not learned it. */
  readonly unaware: readonly string[]
}

/** What heartbeats cost in a calm cluster, with every number that goes into it. */
export interface Prediction {
  readonly nodes: number
  readonly nodeTimeoutMs: number
  readonly entries: number
  readonly headerBytes: number
  readonly entryBytes: number
  readonly packetBytes: number
  /** Of one node. */
  readonly pingsPerS: number
  readonly bytesPerS: number
  /** With no other ping than the one that each node sends every second. */
  readonly leastBytesPerS: number
}

export interface Traffic {
  /** The last whole seconds, oldest first. */
  readonly seconds: readonly { readonly second: number; readonly heartbeatBytes: number; readonly otherBytes: number }[]
  /** Means over the last `overS` of them; undefined before the first is over. */
  readonly measured:
    | { readonly overS: number; readonly bytesPerS: number; readonly pingsPerS: number; readonly packetBytes: number }
    | undefined
  readonly predicted: Prediction | undefined
}

export interface GossipQuery {
  /** held: the page keeps the list that it has, and may still ask for its packets. */
  readonly packets: PacketType | 'all' | 'held'
  readonly news: NewsKind | 'all'
}

export interface GossipSnapshot {
  readonly nowMs: number
  readonly nodes: number
  readonly running: number
  readonly totals: readonly { readonly type: PacketType; readonly packets: number; readonly sizeBytes: number }[]
  /** Newest first; undefined while held. */
  readonly packets: readonly PacketRow[] | undefined
  /** Newest first. */
  readonly news: readonly NewsRow[]
  /** Of each kind that there was, also those that are no longer kept. */
  readonly newsCounts: Readonly<Partial<Record<NewsKind, number>>>
  /** Nodes learned so many things that the app was too busy to note. */
  readonly dropped: number
  readonly traffic: Traffic
  readonly playback?: PlaybackState
}

/** So many times as fast as real time, or as fast as the machine can. */
export type Speed = number | 'max'

export type Steering =
  | { readonly do: 'pause' | 'resume' }
  | { readonly do: 'speed'; readonly speed: Speed }
  /** Goes on until a packet has arrived, a tick of the cron has passed, or a node has learned something. Then it pauses. */
  | { readonly do: 'step'; readonly to: 'packet' | 'tick' | 'news' }

export interface PlaybackState {
  readonly phase: 'forming' | 'faults' | 'recovery' | 'over'
  readonly motion: 'playing' | 'stepping' | 'paused'
  readonly speed: Speed
  /** What the machine manages; undefined unless it has played for a moment. */
  readonly reachedSpeed: number | undefined
  /** From 0 to 1, of this phase. */
  readonly progress: number
  /** The faults' times count from here. */
  readonly formedMs: number | undefined
  /** Faults of the plan that found nothing to disturb, by their place in it. */
  readonly idleFaults: readonly number[]
  /** Why it ended before its time. */
  readonly problem: Message | undefined
}

export interface PlannedFault {
  readonly kind: SimulatedFaultKind
  readonly atMs: number
  /** Undefined if it has no end. */
  readonly forMs: number | undefined
  /** Those that it is sure to concern. */
  readonly nodes: readonly string[]
}

export interface PlaybackPlan {
  readonly about: string
  readonly seed: number
  readonly nodes: number
  readonly primaries: number
  readonly nodeTimeoutMs: number
  readonly faults: readonly PlannedFault[]
  /** The text of a scenario file that plays the same. */
  readonly scenario: string
}
