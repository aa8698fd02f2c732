import type { Bytes } from '../../shared/bytes.ts'
import type { ClusterCore } from '../cluster/core.ts'
import type { ClusterEffect } from '../cluster/effects.ts'
import type { ClusterEvent } from '../cluster/events.ts'
import type { ClusterInput } from '../cluster/inputs.ts'
import { inHandshake } from '../cluster/node.ts'
import type {
  BusMember,
  BusReport,
  Learning,
  LearningWay,
  NewsKind,
  PacketType,
  SecondTally,
  SeenPacket,
} from './bus-report.ts'
import { decodeMessage, messageTypeOf } from './decode.ts'
import { encodeMessage } from './encode.ts'
import { AT, HEADER_SIZE_BYTES, NODE_ID_SIZE_BYTES } from './layout.ts'

/** One step of one node's cluster core. */
export interface WatchedStep {
  readonly core: ClusterCore
  readonly input: ClusterInput
  readonly effects: readonly ClusterEffect[]
  /** What the node's own clock showed. */
  readonly clockMs: number
}

/** Kept by type, so that a flood of heartbeats doesn't push out the one FAIL. */
export const PACKETS_OF_A_TYPE = 60
/** So many learnings of one report come with their packet. */
export const LEARNINGS_WITH_PACKET = 2000
const MAX_LEARNINGS = 50_000
const MAX_SECONDS = 300
/** Enough for a heartbeat that tells about a thousand nodes. */
const MAX_KEPT_BYTES = 128 * 1024
const MAX_PUBLISHED_BYTES = 256

/** Watches the steps of cluster cores, real or simulated: counts the packets that arrive, keeps the newest, and notes what each node learns. */
export class BusWatch {
  #tallies: SecondTally[] = []
  #packets = new Map<PacketType, SeenPacket[]>()
  #learnings: Learning[] = []
  #dropped = 0
  #serial = 0

  get waitingLearnings(): number {
    return this.#learnings.length
  }

  /** @returns whether the node has learned something */
  see(step: WatchedStep, atMs: number): boolean {
    const packet = step.input.kind === 'packet' ? this.#arrived(step, step.input.bytes, atMs) : undefined
    let hasLearned = false
    for (const effect of step.effects) {
      if (effect.kind === 'event' && this.#learned(step, effect.event, packet, atMs)) hasLearned = true
    }
    return hasLearned
  }

  take(): BusReport {
    const packets = [...this.#packets.values()].flatMap((ofType) => ofType.slice(-PACKETS_OF_A_TYPE).map(shortened))
    const report = { tallies: this.#tallies, packets, learnings: this.#learnings, dropped: this.#dropped }
    this.#tallies = []
    this.#packets = new Map()
    this.#learnings = []
    this.#dropped = 0
    return report
  }

  #arrived({ core, clockMs }: WatchedStep, bytes: Bytes, atMs: number): SeenPacket {
    const type = messageTypeOf(bytes) ?? 'unknown'
    const count = (this.#tallyAt(atMs).byType[type] ??= { packets: 0, sizeBytes: 0 })
    count.packets++
    count.sizeBytes += bytes.length
    const packet = {
      atMs,
      serial: this.#serial++,
      receiverClockMs: clockMs,
      receiverId: core.myself.id,
      type,
      sizeBytes: bytes.length,
      bytes,
    } as const
    const ofType = this.#packets.get(type)
    if (ofType === undefined) this.#packets.set(type, [packet])
    else if (ofType.push(packet) === 2 * PACKETS_OF_A_TYPE) ofType.splice(0, PACKETS_OF_A_TYPE)
    return packet
  }

  #tallyAt(atMs: number): SecondTally {
    const second = Math.floor(atMs / 1000)
    const last = this.#tallies.at(-1)
    if (last?.second === second) return last
    const tally = { second, byType: {} }
    if (this.#tallies.push(tally) > MAX_SECONDS) this.#tallies.shift()
    return tally
  }

  #learned(step: WatchedStep, event: ClusterEvent, packet: SeenPacket | undefined, atMs: number): boolean {
    const kind = newsOf(step.core, event)
    if (kind === undefined || !('nodeId' in event)) return false
    if (this.#learnings.length >= MAX_LEARNINGS) this.#dropped++
    else {
      this.#learnings.push({
        kind,
        aboutId: event.nodeId,
        primaryId: event.kind === 'role-changed' ? event.replicaOf : undefined,
        learnerId: step.core.myself.id,
        atMs,
        way: wayOf(step, event),
        fromId: packet && senderOf(step.core, packet.bytes),
        by: packet?.type,
        packet: packet && this.#learnings.length < LEARNINGS_WITH_PACKET ? shortened(packet) : undefined,
      })
    }
    return true
  }
}

export function memberOf({ myself, view, config }: ClusterCore): BusMember {
  return { nodeId: myself.id, knownNodes: view.nodes.size, nodeTimeoutMs: config.nodeTimeoutMs }
}

function newsOf(core: ClusterCore, event: ClusterEvent): NewsKind | undefined {
  switch (event.kind) {
    case 'possibly-failing':
      return 'suspected'
    case 'failed':
      return 'failed'
    case 'reachable-again':
      return 'back'
    case 'role-changed':
      return event.replicaOf === undefined ? 'promoted' : 'follows'
    case 'node-removed':
      return 'forgotten'
    case 'node-added': {
      // During its handshake a node has a made-up id. It is added once more under its real one.
      const node = core.node(event.nodeId)
      return node === undefined || inHandshake(node) ? undefined : 'joined'
    }
    default:
      return undefined
  }
}

function wayOf({ core, input, effects }: WatchedStep, event: ClusterEvent): LearningWay {
  if (event.kind === 'possibly-failing') return 'timeout'
  if (event.kind === 'failed' && event.reportedBy === core.myself.id) return 'quorum'
  const isOwnRole = event.kind === 'role-changed' && event.nodeId === core.myself.id
  if (isOwnRole && effects.some((effect) => effect.kind === 'event' && effect.event.kind === 'election-won'))
    return 'elected'
  if (input.kind === 'packet') return 'told'
  return input.kind === 'admin' ? 'command' : 'itself'
}

/** The node's own string where there is one: a slice would keep the whole packet in memory. */
function senderOf(core: ClusterCore, bytes: Bytes): string {
  const sender = bytes.slice(AT.sender, AT.sender + NODE_ID_SIZE_BYTES)
  return core.node(sender)?.id ?? sender
}

/** A published message may have megabytes. Its start is kept, as a packet that can still be decoded. */
function shortened(packet: SeenPacket): SeenPacket {
  const { type, bytes } = packet
  const isPublished = type === 'publish' || type === 'publishshard'
  const decoded =
    isPublished && bytes.length > HEADER_SIZE_BYTES + MAX_PUBLISHED_BYTES ? decodeMessage(bytes) : undefined
  if (decoded?.ok === true && 'channel' in decoded.message) {
    const { channel, message } = decoded.message
    return {
      ...packet,
      bytes: encodeMessage({
        ...decoded.message,
        channel: channel.slice(0, MAX_PUBLISHED_BYTES),
        message: message.slice(0, MAX_PUBLISHED_BYTES),
      }),
    }
  }
  return bytes.length > MAX_KEPT_BYTES ? { ...packet, bytes: '' } : packet
}
