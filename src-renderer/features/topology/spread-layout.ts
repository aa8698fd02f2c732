import type { Spread } from '../../../src-main/contract/gossip.ts'

/** Where the nodes of a spread are drawn: one row each in the order in which they learned it, and time from left to right. */
export interface SpreadLayout {
  readonly heightPx: number
  /** Empty if there are too many rows to name them. */
  readonly rows: readonly { readonly node: string; readonly y: number; readonly knows: boolean }[]
  readonly ticks: readonly { readonly afterMs: number; readonly x: number }[]
  /** SVG paths: a dot for each node that was told, one for each that found out itself, and a line from who told to who was told. */
  readonly told: string
  readonly first: string
  readonly lines: string
  readonly dotPx: number
}

export const SPREAD_LEFT_PX = 64
export const SPREAD_TOP_PX = 24
const RIGHT_PX = 28
const ROW_PX = 20
const MAX_NAMED_ROWS = 14
const DENSE_HEIGHT_PX = 180
const MIN_SPAN_MS = 10

/** Time is logarithmic: most nodes learn a thing within milliseconds, and a node that was away, minutes later. */
export function spreadLayout({ learners, unaware }: Spread, widthPx: number): SpreadLayout {
  const learned = new Set(learners.map(({ node }) => node))
  // Who tells of itself is no learner, and gets a row above them.
  const tellers = new Set(
    learners.flatMap(({ from, way }) => (way === 'told' && from !== undefined && !learned.has(from) ? [from] : [])),
  )
  const names = [...new Set([...tellers, ...learned, ...unaware])]
  const isDense = names.length > MAX_NAMED_ROWS
  const rowPx = isDense ? DENSE_HEIGHT_PX / names.length : ROW_PX
  const decades = Math.ceil(Math.log10(Math.max(MIN_SPAN_MS, learners.at(-1)?.afterMs ?? 0)))
  const xOf = (afterMs: number): number =>
    round(
      SPREAD_LEFT_PX +
        (Math.log10(1 + afterMs) / Math.log10(1 + 10 ** decades)) * Math.max(0, widthPx - SPREAD_LEFT_PX - RIGHT_PX),
    )
  const ys = new Map(names.map((node, row) => [node, round(SPREAD_TOP_PX + (row + 0.5) * rowPx)]))
  const xs = new Map(learners.map(({ node, afterMs }) => [node, xOf(afterMs)]))
  // Straight lines would run through other dots, as if each node had told the next.
  const lineOf = (from: string, to: string): string =>
    `M${xs.get(from) ?? xs.get(to)} ${ys.get(from)}Q${xs.get(from) ?? xs.get(to)} ${ys.get(to)} ${xs.get(to)} ${ys.get(to)}`
  const told = learners.filter(({ way }) => way === 'told')
  const dots = (nodes: readonly { readonly node: string }[]): string =>
    nodes.map(({ node }) => `M${xs.get(node)} ${ys.get(node)}h0`).join('')
  return {
    heightPx: SPREAD_TOP_PX + names.length * rowPx + 4,
    rows: isDense
      ? []
      : names.map((node) => ({ node, y: ys.get(node)!, knows: learned.has(node) || tellers.has(node) })),
    ticks: [0, ...Array.from({ length: decades + 1 }, (_, power) => 10 ** power)].map((afterMs) => ({
      afterMs,
      x: xOf(afterMs),
    })),
    told: dots(told),
    first: dots(learners.filter(({ way }) => way !== 'told')),
    lines: told.map(({ node, from = node }) => lineOf(from, node)).join(''),
    dotPx: isDense ? 4 : 9,
  }
}

function round(px: number): number {
  return Math.round(px * 10) / 10
}
