import { type Bytes, plain } from '../shared/bytes.ts'
import { MessageFramer } from '../engine/bus/framing.ts'
import type { ClusterInput } from '../engine/cluster/inputs.ts'
import type { Paths } from './paths.ts'
import type { SimRandom } from './sim-random.ts'
import type { Timeline } from './timeline.ts'

/** What the network must know of a machine and the process on it. */
export interface Host {
  readonly index: number
  readonly ip: string
  readonly busPort: number
  /** Changes with every start of the process. */
  readonly life: number
  readonly running: boolean
  /** Without power nothing answers, not even a refusal. */
  readonly powered: boolean
  /** Hands an input to the process; one that is paused gets it when it goes on. */
  deliver(life: number, input: ClusterInput): void
}

type Parcel =
  | { readonly kind: 'syn' }
  | { readonly kind: 'syn-ack' }
  | { readonly kind: 'data'; readonly bytes: Bytes }
  | { readonly kind: 'fin'; readonly why: 'refused' | 'ended' }

/** One end of a connection, with what it sends to the other. A large cluster has two million, so each is one flat object. */
class End {
  readonly host: Host
  readonly peer: End
  readonly isDialler: boolean
  life = -1
  linkId = 0
  open = false
  /** While a message has arrived in part. */
  framer: MessageFramer | undefined = undefined
  /** When the last parcel from here arrives. The next one can't overtake it. */
  readyMs = 0
  repeating = false
  /** What waits for a cut to end. */
  held: Parcel[] | undefined = undefined
  /** What the dialler has sent while the connection is not made yet; undefined once it is. */
  early: Bytes[] | undefined

  /** The end that dials `peer`, or the one that is dialled by it. */
  constructor(host: Host, peer: Host | End) {
    this.host = host
    this.peer = peer instanceof End ? peer : new End(peer, this)
    this.isDialler = this.peer !== peer
    this.early = this.isDialler ? [] : undefined
  }
}

/** One message in so many arrives in two pieces, so that framing is exercised. */
const SPLIT_ONE_IN = 64
const KEPT_FOR_DUPLICATION = 3
/** First interval of TCP's retransmission to a host that does not answer. */
const RETRANSMISSION_MS = 1000

/**
 * The bus as TCP would carry it: ordered bytes per connection, whatever order between connections. Across a cut, bytes
 * wait for retransmission; a connection that breaks loses what was on its way.
 */
export class Network {
  /** Probability that a message breaks its connection instead of arriving. */
  lossRate = 0
  /** Repeat the last messages of a broken connection on the next one between the same two. */
  duplicating = false
  /** Machines take turns over this time to open their new connections. */
  connectingSpreadMs = 0
  readonly #timeline: Timeline
  readonly #paths: Paths
  readonly #random: SimRandom
  readonly #hosts = new Map<string, Host>()
  readonly #links = new Map<Host, Map<number, End>>()
  readonly #held = new Set<End>()
  readonly #lastSent = new Map<string, Bytes[]>()
  #lastInbound = 0

  constructor(timeline: Timeline, paths: Paths, random: SimRandom) {
    this.#timeline = timeline
    this.#paths = paths
    this.#random = random
    paths.onMended(() => this.#releaseHeld())
  }

  register(host: Host): void {
    this.#hosts.set(host.ip, host)
    this.#links.set(host, new Map())
  }

  dial(from: Host, linkId: number, ip: string, port: number): void {
    const peer = this.#hosts.get(ip)
    if (!peer || port !== peer.busPort) {
      const { life } = from
      this.#timeline.after(1, () => from.deliver(life, { kind: 'link-down', linkId, why: 'refused' }))
      return
    }
    const end = new End(from, peer)
    this.#open(end, linkId)
    end.readyMs = this.#timeline.nowMs + Math.floor((this.connectingSpreadMs * from.index) / this.#hosts.size)
    this.#ship(end, { kind: 'syn' })
  }

  send(from: Host, linkId: number, bytes: Bytes): void {
    const end = this.#linksOf(from).get(linkId)
    if (!end?.open) return
    if (this.duplicating && end.isDialler) this.#remember(end, bytes)
    if (end.early) end.early.push(bytes)
    else this.#ship(end, { kind: 'data', bytes: plain(bytes) })
  }

  close(from: Host, linkId: number): void {
    const end = this.#linksOf(from).get(linkId)
    if (end) this.#close(end, true)
  }

  /** The process is gone. Its system ends the connections, unless the power went with it. */
  drop(host: Host, silently: boolean): void {
    for (const end of [...this.#linksOf(host).values()]) this.#close(end, !silently)
  }

  /** Breaks every connection between two machines: both ends are told. */
  breakBetween(one: Host, other: Host): void {
    for (const end of [...this.#linksOf(one).values()]) if (end.peer.host === other) this.#break(end)
  }

  /** Ends connections at `host` only; the other side learns of it when it next sends. */
  halfClose(host: Host, other: Host): void {
    for (const end of [...this.#linksOf(host).values()]) if (end.peer.host === other) this.#tellDown(end, 'ended')
  }

  /** A stranger connects to a bus port and says something. */
  inject(host: Host, bytes: Bytes): void {
    if (!host.running) return
    const linkId = --this.#lastInbound
    const { life } = host
    const framer = new MessageFramer()
    host.deliver(life, { kind: 'link-accepted', linkId, localIp: host.ip, remoteIp: '203.0.113.7' })
    framer.push(bytes, (message) => host.deliver(life, { kind: 'packet', linkId, bytes: message }))
    this.#timeline.after(1, () => host.deliver(life, { kind: 'link-down', linkId, why: 'ended' }))
  }

  #linksOf(host: Host): Map<number, End> {
    const links = this.#links.get(host)
    if (!links) throw new Error(`machine ${host.index} is not on the network`)
    return links
  }

  #ship(from: End, parcel: Parcel): void {
    if (from.held || !this.#paths.open(from.host.index, from.peer.host.index)) {
      from.held ??= []
      from.held.push(parcel)
      this.#held.add(from)
      return
    }
    this.#schedule(from, parcel)
  }

  #schedule(from: End, parcel: Parcel): void {
    from.readyMs = Math.max(
      from.readyMs,
      this.#timeline.nowMs + this.#paths.delayMs(from.host.index, from.peer.host.index),
    )
    this.#timeline.at(from.readyMs, () => this.#arrive(from, parcel))
  }

  #releaseHeld(): void {
    for (const from of [...this.#held]) {
      if (!this.#paths.open(from.host.index, from.peer.host.index)) continue
      this.#held.delete(from)
      const held = from.held ?? []
      from.held = undefined
      for (const parcel of held) this.#schedule(from, parcel)
    }
  }

  /** A dark machine acknowledges nothing: the sender's system tries again, at growing intervals. */
  #repeatLater(from: End, parcel: Parcel, waitMs: number): void {
    this.#timeline.after(waitMs, () => {
      if (!from.open) return
      if (from.peer.host.powered) this.#ship(from, parcel)
      else this.#repeatLater(from, parcel, waitMs * 2)
    })
  }

  #arrive(from: End, parcel: Parcel): void {
    const to = from.peer
    if (!to.host.powered) {
      if (from.repeating) return
      from.repeating = true
      return this.#repeatLater(from, parcel, RETRANSMISSION_MS)
    }
    from.repeating = false
    switch (parcel.kind) {
      case 'syn':
        return this.#accept(to)
      case 'syn-ack':
        return this.#established(to)
      case 'data':
        return this.#receive(to, parcel.bytes)
      case 'fin':
        return this.#tellDown(to, parcel.why)
    }
  }

  #open(end: End, linkId: number): void {
    end.life = end.host.life
    end.linkId = linkId
    end.open = true
    this.#linksOf(end.host).set(linkId, end)
  }

  #accept(end: End): void {
    const { host } = end
    if (!host.running) return this.#ship(end, { kind: 'fin', why: 'refused' })
    this.#open(end, --this.#lastInbound)
    host.deliver(end.life, { kind: 'link-accepted', linkId: end.linkId, localIp: host.ip, remoteIp: end.peer.host.ip })
    this.#ship(end, { kind: 'syn-ack' })
  }

  #established(end: End): void {
    if (!end.open) return this.#ship(end, { kind: 'fin', why: 'ended' })
    if (this.duplicating) this.#repeat(end)
    const early = end.early ?? []
    end.early = undefined
    for (const bytes of early) this.#ship(end, { kind: 'data', bytes })
    end.host.deliver(end.life, { kind: 'link-up', linkId: end.linkId, localIp: end.host.ip })
  }

  #receive(end: End, bytes: Bytes): void {
    if (!end.open) return this.#ship(end, { kind: 'fin', why: 'ended' })
    if (this.lossRate > 0 && this.#random.chance(this.lossRate)) return this.#break(end)
    if (this.#random.below(SPLIT_ONE_IN) !== 0) return push(end, bytes, true)
    const cut = 1 + this.#random.below(bytes.length - 1)
    push(end, bytes.slice(0, cut), false)
    push(end, bytes.slice(cut), false)
  }

  #break(either: End): void {
    const dialler = either.isDialler ? either : either.peer
    for (const end of [dialler, dialler.peer]) {
      end.held = undefined
      this.#tellDown(end, 'ended')
    }
  }

  #tellDown(end: End, why: 'refused' | 'ended'): void {
    if (!end.open) return
    this.#close(end, false)
    end.host.deliver(end.life, { kind: 'link-down', linkId: end.linkId, why })
  }

  #close(end: End, telling: boolean): void {
    if (!end.open) return
    end.open = false
    this.#linksOf(end.host).delete(end.linkId)
    if (telling) this.#ship(end, { kind: 'fin', why: 'ended' })
  }

  #remember(dialler: End, bytes: Bytes): void {
    const kept = this.#lastSent.get(routeOf(dialler)) ?? []
    kept.push(bytes)
    if (kept.length > KEPT_FOR_DUPLICATION) kept.shift()
    this.#lastSent.set(routeOf(dialler), kept)
  }

  #repeat(dialler: End): void {
    for (const bytes of this.#lastSent.get(routeOf(dialler)) ?? []) this.#ship(dialler, { kind: 'data', bytes })
    this.#lastSent.delete(routeOf(dialler))
  }
}

function routeOf(end: End): string {
  return `${end.host.index}>${end.peer.host.index}`
}

/** Whole messages are handed on as they come; only what is cut in two needs to be put together. */
function push(end: End, bytes: Bytes, isWhole: boolean): void {
  const deliver = (message: Bytes): void =>
    end.host.deliver(end.life, { kind: 'packet', linkId: end.linkId, bytes: message })
  if (isWhole && !end.framer) return deliver(bytes)
  end.framer ??= new MessageFramer()
  const refusal = end.framer.push(bytes, deliver)
  if (refusal) throw new Error(`the network broke a message: ${refusal.detail}`)
  if (end.framer.bufferedSizeBytes === 0) end.framer = undefined
}
