import { describe, expect, it } from 'vitest'
import type { NodeMetrics } from '../../../src-main/contract/metrics.ts'
import {
  formatAxisValue,
  formatMicroseconds,
  formatRate,
} from '../../../src-renderer/features/metrics/metric-charts.ts'
import {
  metricsAt,
  linesOf,
  rangeOf,
  withRounds,
  type KeptRound,
} from '../../../src-renderer/features/metrics/metric-rounds.ts'
import { matchingRows, sortedRows, type Column } from '../../../src-renderer/features/metrics/metric-table.ts'
import { nodeAt } from './samples.ts'

const OPS = { of: ({ opsPerS }: NodeMetrics) => opsPerS }
const ADDRESS = '127.0.0.1:1'

/** One node's operations by the second; null where it did not answer. */
function joined(
  known: readonly KeptRound[],
  values: Readonly<Record<number, number | null>>,
  port = 1,
): readonly KeptRound[] {
  const rounds = Object.entries(values).map(([second, opsPerS]) => ({
    atMs: Number(second) * 1000,
    figures: [opsPerS === null ? null : { opsPerS }],
  }))
  return withRounds(known, { nodes: [{ node: nodeAt(port), maxBytes: 0, sharesProcess: false }], rounds })
}

describe('the history in the page', () => {
  it('takes a round again once a late node is in it, and keeps an hour', () => {
    const rounds = joined(joined([], { 0: 1, 10: 2, 20: null }), { 20: 3, 3605: 4 })
    expect(rounds.map((round) => metricsAt(round, ADDRESS)?.opsPerS)).toEqual([2, 3, 4])
    expect(rangeOf(rounds, 300_000)).toEqual({ fromMs: 3_305_000, toMs: 3_605_000 })
  })

  it('never gives the figures of one node to another that took its place in the list', () => {
    expect(joined(joined([], { 0: 1 }), { 2: 9 }, 2).map((round) => metricsAt(round, ADDRESS)?.opsPerS)).toEqual([
      1,
      undefined,
    ])
  })

  it('has a gap where a node was silent, and where the machine slept', () => {
    expect(
      linesOf(joined([], { 0: 0, 2: null, 4: 5, 100: 6 }), [ADDRESS], OPS, { mostPoints: 100, longestStepMs: 30_000 })
        .values,
    ).toEqual([[0, null, 5, null, 6]])
  })

  it('keeps peaks and gaps when it is thinned out', () => {
    const rounds = joined([], { 0: 1, 1: 9, 2: 1, 3: 1, 4: null, 5: 1, 6: 2, 7: 3, 8: 2 })
    const limits = { mostPoints: 3, longestStepMs: 30_000 }
    expect(linesOf(rounds, [ADDRESS], OPS, limits)).toEqual({ timesMs: [2000, 5000, 8000], values: [[9, null, 3]] })
    expect(linesOf(rounds, [ADDRESS], { ...OPS, isLowBad: true }, limits).values).toEqual([[1, null, 2]])
  })
})

describe('a table', () => {
  const rows = [
    { port: 1, name: 'Web', size: undefined },
    { port: 2, name: 'job', size: 10 },
    { port: 2, name: 'web', size: 9 },
  ]
  const columns: Column<(typeof rows)[number]>[] = [
    { id: 'node', title: '', kind: 'node', of: ({ port }) => nodeAt(port) },
    { id: 'name', title: '', kind: 'exact', of: ({ name }) => name },
    { id: 'size', title: '', kind: 'number', of: ({ size }) => size, format: String },
  ]

  it('puts what is unknown last, in both orders', () => {
    expect(
      [true, false].map((isFalling) =>
        sortedRows(rows, columns, { columnId: 'size', isFalling }).map(({ size }) => size),
      ),
    ).toEqual([
      [10, 9, undefined],
      [9, 10, undefined],
    ])
  })

  it('is filtered by text and by node', () => {
    expect(matchingRows(rows, columns, '127.0.0.1:2', '')).toEqual(matchingRows(rows, columns, '', '127.0.0.1:2'))
    expect([matchingRows(rows, columns, 'WEB', ''), matchingRows(rows, columns, 'web', '127.0.0.1:2')]).toEqual([
      [rows[0], rows[2]],
      [rows[2]],
    ])
  })
})

it('a small figure is not rounded to nothing', () => {
  expect([0, 0.01, 9.99, 1234.5].map(formatRate)).toEqual(['0', '0.1', '10', '1,235'])
  expect([0.4, 999.9, 12_345, 2_500_000].map(formatMicroseconds)).toEqual(['0.4 µs', '1.0 ms', '12 ms', '2.5 s'])
  expect([formatAxisValue(2500, 'count'), formatAxisValue(2048, 'bytes'), formatAxisValue(0.025, 'share')]).toEqual([
    '2.5k',
    '2 KB',
    '2.5%',
  ])
})
