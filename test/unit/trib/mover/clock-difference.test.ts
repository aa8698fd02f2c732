import { describe, expect, it, vi } from 'vitest'
import { clockDifferenceMs } from '../../../../src-main/trib/mover/clock-difference.ts'
import { ModelCluster } from './model/model-cluster.ts'
import { failed, type Reply } from './model/reply.ts'

/** The target answers one after another, each time after so many milliseconds. */
async function differenceAt(
  ...answers: readonly (readonly [aheadMs: number, tookMs: number])[]
): Promise<number | undefined> {
  const cluster = ModelCluster.start([1])
  vi.advanceTimersByTime(60_000)
  for (const [aheadMs, tookMs] of answers) {
    cluster.target.when(/TIME/, () => {
      vi.advanceTimersByTime(tookMs)
      const micros = 1_700_000_000_000_000 + aheadMs * 1000
      return [String(Math.floor(micros / 1_000_000)), String(micros % 1_000_000)]
    })
  }
  return clockDifferenceMs(await cluster.node(cluster.source), await cluster.node(cluster.target))
}

describe('how far the clock of the target is ahead', () => {
  it.each([
    ['is what it tells', [[5250, 1]], 5250],
    ['may be less than nothing', [[-5250, 1]], -5250],
    [
      'is told by the quickest answers',
      [
        [5900, 80],
        [5100, 2],
        [5400, 30],
        [5300, 20],
        [5200, 10],
      ],
      5100,
    ],
    [
      'is told by the first of equally quick answers',
      [
        [5100, 2],
        [5200, 2],
      ],
      5100,
    ],
    [
      'is nothing where it may come from the asking',
      [
        [21, 20],
        [400, 300],
        [400, 300],
        [400, 300],
        [400, 300],
      ],
      0,
    ],
    [
      'is something as soon as it can not',
      [
        [22, 20],
        [400, 300],
        [400, 300],
        [400, 300],
        [400, 300],
      ],
      22,
    ],
  ] as const)('%s', async (_, answers, differenceMs) => {
    const rest = Array.from({ length: 5 - answers.length }, () => [0, 5000] as const)
    expect(await differenceAt(...answers, ...rest)).toBe(differenceMs)
  })

  it.each<[string, Reply]>([
    ['refuses', failed('NOPERM')],
    ['gives half an answer', ['1700000000']],
  ])('is not known when a server %s', async (_, reply) => {
    const cluster = ModelCluster.start([1])
    cluster.source.when(/TIME/, () => reply)
    expect(
      await clockDifferenceMs(await cluster.node(cluster.source), await cluster.node(cluster.target)),
    ).toBeUndefined()
    cluster.target.when(/TIME/, () => reply)
    expect(
      await clockDifferenceMs(await cluster.node(cluster.source), await cluster.node(cluster.target)),
    ).toBeUndefined()
  })
})
