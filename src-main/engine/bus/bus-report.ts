import type { Bytes } from '../../shared/bytes.ts'
import type { MessageType } from './message.ts'

/* What an observer of the cluster bus is told. Plain data, because it goes from the nodes' threads to the app. */

export type PacketType = MessageType | 'unknown'

/** A packet at the moment it arrived. */
export interface SeenPacket {
  /** On the observer's clock, which no fault moves. */
  readonly atMs: number
  /** Orders the packets of one moment. */
  readonly serial: number
  /** What the receiver's own clock showed. */
  readonly receiverClockMs: number
  readonly receiverId: string
  readonly type: PacketType
  readonly sizeBytes: number
  /** Fewer than `sizeBytes` if the packet was too large to keep. */
  readonly bytes: Bytes
}

export type NewsKind = 'suspected' | 'failed' | 'back' | 'promoted' | 'follows' | 'joined' | 'forgotten'

/**
 * told: a packet said so. timeout: its ping got no answer. quorum: a packet brought the last report that a majority needed. elected: a packet
 * brought the last vote. command: an operator said so. itself: it decided on its own.
 */
export type LearningWay = 'told' | 'timeout' | 'quorum' | 'elected' | 'command' | 'itself'

/** One node has changed its mind about a node. */
export interface Learning {
  readonly kind: NewsKind
  readonly aboutId: string
  /** Of `follows`. */
  readonly primaryId: string | undefined
  readonly learnerId: string
  readonly atMs: number
  readonly way: LearningWay
  /** The sender and type of the packet that made it do so. */
  readonly fromId: string | undefined
  readonly by: PacketType | undefined
  readonly packet: SeenPacket | undefined
}

export interface PacketCount {
  packets: number
  sizeBytes: number
}

/** All that arrived in one second. */
export interface SecondTally {
  readonly second: number
  readonly byType: Partial<Record<PacketType, PacketCount>>
}

/** A node as it sees itself. */
export interface BusMember {
  readonly nodeId: string
  readonly knownNodes: number
  readonly nodeTimeoutMs: number
}

/** What happened since the last report. */
export interface BusReport {
  readonly tallies: readonly SecondTally[]
  /** The newest of each type. All others are only counted. */
  readonly packets: readonly SeenPacket[]
  readonly learnings: readonly Learning[]
  /** Learnings that were left out because the observer was too slow. */
  readonly dropped: number
}
