import type { BusMember, BusReport, PacketType, SeenPacket } from '../engine/bus/bus-report.ts'
import { PACKETS_OF_A_TYPE } from '../engine/bus/bus-watch.ts'
import { predictHeartbeats } from './formula.ts'
import type { GossipSnapshot, GossipQuery, NewsRow, PacketDetails, PacketRow, Spread } from './gossip-data.ts'
import { type News, NewsBoard, unawareOf } from './news-board.ts'
import { packetDetails, packetRow } from './packet-fields.ts'
import { TrafficMeter } from './traffic-meter.ts'

export interface NamedMember extends BusMember {
  readonly name: string
  readonly isRunning: boolean
}

/** A node that has been reset comes back under another id, and old news still speak of the old one. */
const MAX_NAMES = 5000
/** Of the id, for a node that is not watched. */
const SHORT_ID_LENGTH = 8

/** What one reader knows of one cluster's bus, whether its nodes are real or simulated. All of it is bounded. */
export class BusRecord {
  readonly #startMs: number
  /** A whole second, so that the seconds of the traffic and the times of the packets agree. */
  readonly #originMs: number
  readonly #meter = new TrafficMeter()
  readonly #board = new NewsBoard()
  readonly #packets = new Map<PacketType, SeenPacket[]>()
  readonly #names = new Map<string, string>()
  readonly #packetIds = new WeakMap<SeenPacket, number>()
  #members: readonly NamedMember[] = []
  #runningIds: ReadonlySet<string> = new Set()
  /** The reader may still ask for these: the packets of its last two lists, and those of its last spread. */
  #listed: readonly (readonly SeenPacket[])[] = []
  #told: readonly SeenPacket[] = []
  #lastPacketId = 0
  #dropped = 0

  constructor(startMs: number) {
    this.#startMs = startMs
    this.#originMs = Math.floor(startMs / 1000) * 1000
  }

  setMembers(members: readonly NamedMember[]): void {
    this.#members = members
    for (const { nodeId, name } of members) this.#names.set(nodeId, name)
    for (const nodeId of this.#names.keys()) {
      if (this.#names.size <= MAX_NAMES) break
      this.#names.delete(nodeId)
    }
    const ids = members.filter((member) => member.isRunning && isInCluster(member)).map(({ nodeId }) => nodeId)
    // Many pieces of news share one set.
    if (ids.length !== this.#runningIds.size || ids.some((nodeId) => !this.#runningIds.has(nodeId)))
      this.#runningIds = new Set(ids)
  }

  add({ tallies, packets, learnings, dropped }: BusReport): void {
    for (const tally of tallies) this.#meter.add(tally)
    for (const [type, fresh] of Map.groupBy(packets, (packet) => packet.type))
      this.#packets.set(type, newestOf([...(this.#packets.get(type) ?? []), ...fresh]))
    for (const learning of learnings) this.#board.add(learning, this.#runningIds)
    this.#dropped += dropped
  }

  /** @param reportedMs the time up to which all has been reported */
  look(query: GossipQuery, nowMs: number, reportedMs = nowMs): GossipSnapshot {
    const running = this.#runningIds.size
    const { knownNodes = 0, nodeTimeoutMs = 0 } = this.#members.find(({ nodeId }) => this.#runningIds.has(nodeId)) ?? {}
    const traffic = this.#meter.read(
      this.#originMs / 1000,
      Math.ceil(this.#startMs / 1000),
      Math.floor(reportedMs / 1000),
      { nodes: running, nodeTimeoutMs },
    )
    return {
      nowMs: nowMs - this.#originMs,
      nodes: this.#members.length,
      running: this.#members.filter(({ isRunning }) => isRunning).length,
      totals: this.#meter.totals,
      packets: query.packets === 'held' ? undefined : this.#list(query.packets),
      news: this.#board.newest(query.news).map((news) => this.#rowOf(news)),
      newsCounts: { ...this.#board.counts },
      dropped: this.#dropped,
      traffic: {
        ...traffic,
        predicted:
          running < 2 || nodeTimeoutMs <= 0 ? undefined : predictHeartbeats(running, { knownNodes, nodeTimeoutMs }),
      },
    }
  }

  /** @returns null if it is no longer kept */
  spread(newsId: number): Spread | null {
    const news = this.#board.find(newsId)
    if (news === undefined) return null
    const learnings = [...news.learnings.values()].sort((one, other) => one.atMs - other.atMs)
    this.#told = learnings.flatMap(({ packet }) => packet ?? [])
    const learners = learnings.map(({ learnerId, atMs, way, fromId, by, packet }) => {
      return {
        node: this.#nameOf(learnerId),
        afterMs: atMs - news.firstMs,
        way,
        from: fromId && this.#nameOf(fromId),
        by,
        packetId: packet && this.#idOf(packet),
      }
    })
    return { ...this.#rowOf(news), learners, unaware: unawareOf(news).map(this.#nameOf) }
  }

  /** @returns null if it is no longer kept */
  packet(packetId: number): PacketDetails | null {
    const packet = [...this.#listed.flat(), ...this.#told].find((each) => this.#packetIds.get(each) === packetId)
    return packet === undefined
      ? null
      : { ...packetDetails(packet, packetId, this.#nameOf), atMs: packet.atMs - this.#originMs }
  }

  #list(type: PacketType | 'all'): PacketRow[] {
    const packets = type === 'all' ? newestOf([...this.#packets.values()].flat()) : (this.#packets.get(type) ?? [])
    this.#listed = [packets, this.#listed[0] ?? []]
    return packets.map((packet) => ({
      ...packetRow(packet, this.#idOf(packet), this.#nameOf),
      atMs: packet.atMs - this.#originMs,
    }))
  }

  #rowOf(news: News): NewsRow {
    const { newsId, kind, aboutId, primaryId, firstMs, lastMs, learnings } = news
    const [about, primary] = [this.#nameOf(aboutId), primaryId && this.#nameOf(primaryId)]
    return {
      newsId,
      kind,
      about,
      primary,
      firstMs: firstMs - this.#originMs,
      lastMs: lastMs - this.#originMs,
      known: learnings.size,
      audience: learnings.size + unawareOf(news).length,
    }
  }

  #idOf(packet: SeenPacket): number {
    const packetId = this.#packetIds.get(packet) ?? ++this.#lastPacketId
    this.#packetIds.set(packet, packetId)
    return packetId
  }

  readonly #nameOf = (nodeId: string): string => this.#names.get(nodeId) ?? nodeId.slice(0, SHORT_ID_LENGTH)
}

/** A node that waits to join hears nothing and sends nothing. */
function isInCluster({ knownNodes }: BusMember): boolean {
  return knownNodes > 1
}

function newestOf(packets: SeenPacket[]): SeenPacket[] {
  return packets.sort((one, other) => other.atMs - one.atMs || other.serial - one.serial).slice(0, PACKETS_OF_A_TYPE)
}
