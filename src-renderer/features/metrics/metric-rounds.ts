import type { MetricHistory, NodeMetrics } from '../../../src-main/contract/metrics.ts'
import { formatAddress } from '../../../src-main/shared/address.ts'
import type { TimeRange } from './time-chart.ts'

/* The history of figures as the page keeps it, and the lines that are drawn of it. */

export interface KeptRound {
  readonly atMs: number
  /** The place of each node in `figures`, by its address. */
  readonly places: ReadonlyMap<string, number>
  readonly figures: readonly (NodeMetrics | null)[]
}

export interface Lines {
  readonly timesMs: number[]
  /** One list a node; null is a gap. */
  readonly values: (number | null)[][]
}

export interface Measure {
  of(figures: NodeMetrics): number | undefined
  /** Whether the lowest value is the one to worry about. */
  readonly isLowBad?: boolean
}

const KEPT_MS = 3_600_000
const SHORTEST_RANGE_MS = 60_000

/** The known rounds with those of an answer, which replace all from their time on. */
export function withRounds(
  known: readonly KeptRound[],
  { nodes, rounds }: Pick<MetricHistory, 'nodes' | 'rounds'>,
): readonly KeptRound[] {
  const [first, last] = [rounds[0], rounds.at(-1)]
  if (first === undefined || last === undefined) return known
  const addresses = nodes.map(({ node }) => formatAddress(node))
  const before = known.at(-1)?.places
  const places =
    before?.size === addresses.length && addresses.every((address, place) => before.get(address) === place)
      ? before
      : new Map(addresses.map((address, place) => [address, place]))
  return [
    ...known.filter(({ atMs }) => atMs < first.atMs && atMs > last.atMs - KEPT_MS),
    ...rounds.map((round) => ({ ...round, places })),
  ]
}

/** @returns null if the node did not answer, undefined if it was not known then */
export function metricsAt(round: KeptRound | undefined, address: string): NodeMetrics | null | undefined {
  return round?.figures[round.places.get(address) ?? -1]
}

/** The last `spanMs`. A young history fills the width, and doesn't hide at its right edge. */
export function rangeOf(rounds: readonly KeptRound[], spanMs: number): TimeRange {
  const toMs = rounds.at(-1)?.atMs ?? 0
  return { fromMs: toMs - Math.min(spanMs, Math.max(SHORTEST_RANGE_MS, toMs - (rounds[0]?.atMs ?? 0))), toMs }
}

export function nearestRound(rounds: readonly KeptRound[], atMs: number): KeptRound | undefined {
  return rounds.reduce<KeptRound | undefined>(
    (best, round) => (best === undefined || Math.abs(round.atMs - atMs) < Math.abs(best.atMs - atMs) ? round : best),
    undefined,
  )
}

/** Where rounds are too many to draw, a point stands for several: it has their worst value, and is a gap if the node missed one of them. */
export function linesOf(
  rounds: readonly KeptRound[],
  addresses: readonly string[],
  measure: Measure,
  { mostPoints, longestStepMs }: { mostPoints: number; longestStepMs: number },
): Lines {
  const spanMs = (rounds.at(-1)?.atMs ?? 0) - (rounds[0]?.atMs ?? 0)
  // Whole seconds, so that the points stay where they are while the history moves on.
  const stretchMs = rounds.length > mostPoints ? Math.ceil(spanMs / mostPoints / 1000) * 1000 : 1
  const points: { atMs: number; rounds: KeptRound[] }[] = []
  for (const round of rounds) {
    const point = points.at(-1)
    if (point !== undefined && round.atMs - point.atMs > longestStepMs)
      points.push({ atMs: point.atMs + 1, rounds: [] })
    else if (point !== undefined && Math.floor(round.atMs / stretchMs) === Math.floor(point.atMs / stretchMs)) {
      point.atMs = round.atMs
      point.rounds.push(round)
      continue
    }
    points.push({ atMs: round.atMs, rounds: [round] })
  }
  return {
    timesMs: points.map(({ atMs }) => atMs),
    values: addresses.map((address) => points.map((point) => worstOf(point.rounds, address, measure))),
  }
}

function worstOf(rounds: readonly KeptRound[], address: string, measure: Measure): number | null {
  let worst: number | null = null
  for (const round of rounds) {
    const figures = metricsAt(round, address)
    if (figures === null) return null
    const value = figures && measure.of(figures)
    if (value !== undefined && (worst === null || (measure.isLowBad ? value < worst : value > worst))) worst = value
  }
  return worst
}
