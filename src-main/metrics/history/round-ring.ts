import type { MetricName, MetricRound, NodeMetrics } from './history-data.ts'

const NAMES: readonly MetricName[] = [
  'opsPerS',
  'usedBytes',
  'clientCount',
  'hitShare',
  'lagBytes',
  'cpuShare',
  'inBytesPerS',
  'outBytesPerS',
  'evictionsPerS',
  'keyCount',
  'expiriesPerS',
]
/** A node's first number says whether it answered. */
const WIDTH = NAMES.length + 1
const KEPT_MS = 3_600_000
/** In case the clock is set back, so that no round grows old. */
const MAX_ROUNDS = 2000

/** The metrics of all nodes at one moment, packed: an hour has tens of thousands of them. */
export class Round {
  readonly atMs: number
  /** The place of each node, by its address. Rounds with the same nodes share it. */
  readonly places: ReadonlyMap<string, number>
  readonly #values: Float64Array

  constructor(atMs: number, places: ReadonlyMap<string, number>) {
    this.atMs = atMs
    this.places = places
    this.#values = new Float64Array(places.size * WIDTH).fill(NaN)
  }

  /** Adds to what is known of a node. */
  note(address: string, figures: NodeMetrics): void {
    const place = this.places.get(address)
    if (place === undefined) return
    this.#values[place * WIDTH] = 1
    NAMES.forEach((name, index) => {
      const value = figures[name]
      if (value !== undefined) this.#values[place * WIDTH + 1 + index] = Math.round(value * 10_000) / 10_000
    })
  }

  /** @returns null if the node did not answer */
  of(address: string): NodeMetrics | null {
    const place = this.places.get(address)
    if (place === undefined || this.#values[place * WIDTH] !== 1) return null
    const figures: Partial<Record<MetricName, number>> = {}
    NAMES.forEach((name, index) => {
      const value = this.#values[place * WIDTH + 1 + index]!
      if (Number.isFinite(value)) figures[name] = value
    })
    return figures
  }

  /** @returns undefined if no node told this metric */
  sum(name: MetricName): number | undefined {
    let sum: number | undefined
    for (let at = 1 + NAMES.indexOf(name); at < this.#values.length; at += WIDTH)
      if (Number.isFinite(this.#values[at])) sum = (sum ?? 0) + this.#values[at]!
    return sum
  }
}

/** The rounds of the last hour. */
export class RoundRing {
  #rounds: Round[] = []

  /** An empty round, which is not part of the ring yet. */
  begin(atMs: number, addresses: readonly string[]): Round {
    const known = this.#rounds.at(-1)?.places
    const isSame = known?.size === addresses.length && addresses.every((address) => known.has(address))
    return new Round(atMs, isSame ? known : new Map(addresses.map((address, place) => [address, place])))
  }

  /** Times only go up: after the clock was set back, the rounds that now lie in the future go. */
  add(round: Round): void {
    this.#rounds = [
      ...this.#rounds.filter(({ atMs }) => atMs > round.atMs - KEPT_MS && atMs < round.atMs),
      round,
    ].slice(-MAX_ROUNDS)
  }

  last(count: number): Round[] {
    return this.#rounds.slice(-count)
  }

  /** At most `most` rounds from a time on, and always the newest one if there is no other. */
  from(fromMs: number, addresses: readonly string[], most: number): { rounds: MetricRound[]; hasMore: boolean } {
    const later = this.#rounds.filter(({ atMs }) => atMs >= fromMs)
    const taken = later.length === 0 ? this.last(1) : later.slice(0, most)
    return {
      rounds: taken.map((round) => ({ atMs: round.atMs, figures: addresses.map((address) => round.of(address)) })),
      hasMore: later.length > most,
    }
  }
}
