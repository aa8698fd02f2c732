import type { NodeAddress } from '../../shared/address.ts'
import type { SlotMap } from '../slot-map.ts'
import type { ProxyOutage } from './report-data.ts'

/** Clients meet a failover up to one reading of the table before the proxy does. */
const BEFORE_MS = 3000
/** And they need some time to find the new primary. */
const AFTER_MS = 5000
/** A node that leaves commands unanswered for so long hangs, even if it accepts connections. */
const HUNG_MS = 2000
const MAX_KEPT = 20

interface Outage {
  readonly node: NodeAddress
  sinceMs: number
  /** When it was last seen not to answer. */
  silentAtMs: number
  untilMs: number | undefined
  successor: NodeAddress | undefined
  closedConnections: number
  /** It has refused a connection. Until then, it may only have closed one. */
  isDown: boolean
}

/** Primaries that could not be reached, and failovers. Times are by `performance.now()`. */
export class Outages {
  readonly #map: Pick<SlotMap, 'primaries'>
  readonly #open = new Map<NodeAddress, Outage>()
  #ended: Outage[] = []

  constructor(map: Pick<SlotMap, 'primaries'>) {
    this.#map = map
  }

  get hasOpen(): boolean {
    return this.#open.size > 0
  }

  /** A command that was sent at this time has got no reply until now. */
  noteSilence(node: NodeAddress, sentAtMs: number, nowMs: number): void {
    const past = this.#ended.findLast(
      (each) => each.node === node && each.successor === undefined && sentAtMs < each.untilMs!,
    )
    if (past !== undefined) return void (past.sinceMs = Math.min(past.sinceMs, sentAtMs))
    this.#forgetOldSilence(node, sentAtMs)
    const outage = this.#outageOf(node, sentAtMs)
    if (outage !== undefined) outage.silentAtMs = nowMs
  }

  noteDown(node: NodeAddress, nowMs: number): void {
    const outage = this.#outageOf(node, nowMs)
    if (outage !== undefined) outage.isDown = true
  }

  /** The proxy has closed an application's connection, because it has no link to this node. */
  noteClosed(node: NodeAddress, nowMs: number): void {
    const outage = this.#outageOf(node, nowMs)
    if (outage !== undefined) outage.closedConnections++
  }

  noteReply(node: NodeAddress, nowMs: number): void {
    const outage = this.#open.size === 0 ? undefined : this.#open.get(node)
    if (outage !== undefined && (outage.isDown || outage.silentAtMs - outage.sinceMs >= HUNG_MS))
      this.#end(outage, outage.isDown ? nowMs : Math.min(nowMs, outage.silentAtMs + HUNG_MS))
    else if (outage !== undefined) this.#open.delete(node)
  }

  noteFailover(from: NodeAddress, to: NodeAddress, nowMs: number): void {
    this.#forgetOldSilence(from, nowMs)
    const outage = this.#open.get(from) ?? newOutage(from, nowMs)
    outage.successor = to
    this.#end(outage, nowMs)
  }

  /** Whether what a client did at this time may have followed from one. */
  readonly explains = (atMs: number): boolean =>
    this.#certain.some(({ sinceMs, untilMs = Infinity }) => atMs >= sinceMs - BEFORE_MS && atMs <= untilMs + AFTER_MS)

  /** The oldest first. */
  list(nowMs: number): ProxyOutage[] {
    return this.#certain.map(({ node, successor, sinceMs, untilMs, closedConnections }) => ({
      node,
      successor,
      closedConnections,
      sinceMs: Math.round(performance.timeOrigin + sinceMs),
      lengthMs: Math.round((untilMs ?? nowMs) - sinceMs),
      isOver: untilMs !== undefined,
    }))
  }

  clear(): void {
    this.#ended = []
  }

  get #certain(): Outage[] {
    return [...this.#ended, ...[...this.#open.values()].filter(({ isDown }) => isDown)]
  }

  /** One timeout, with no command after it, does not show that the node has been silent since. */
  #forgetOldSilence(node: NodeAddress, nowMs: number): void {
    const outage = this.#open.get(node)
    if (outage?.isDown === false && nowMs - outage.silentAtMs > AFTER_MS) this.#open.delete(node)
  }

  /** Signs that come after a failover belong to it. */
  #outageOf(node: NodeAddress, atMs: number): Outage | undefined {
    const isPrimary = this.#map.primaries.includes(node)
    if (isPrimary && !this.#open.has(node)) this.#open.set(node, newOutage(node, atMs))
    const outage = isPrimary
      ? this.#open.get(node)
      : this.#ended.findLast((each) => each.node === node && atMs <= each.untilMs! + AFTER_MS)
    if (outage !== undefined) outage.sinceMs = Math.min(outage.sinceMs, atMs)
    return outage
  }

  #end(outage: Outage, nowMs: number): void {
    outage.untilMs = nowMs
    this.#open.delete(outage.node)
    this.#ended = [...this.#ended, outage].slice(-MAX_KEPT)
  }
}

function newOutage(node: NodeAddress, sinceMs: number): Outage {
  return {
    node,
    sinceMs,
    silentAtMs: sinceMs,
    untilMs: undefined,
    successor: undefined,
    closedConnections: 0,
    isDown: false,
  }
}
