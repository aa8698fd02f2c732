import { describe, expect, it } from 'vitest'
import type { Write } from '../../../src-main/drills/stage/write.ts'
import { type Evidence, judge } from '../../../src-main/drills/write-loss/loss-windows.ts'
import { stretchesOf } from '../../../src-main/drills/write-loss/stretches.ts'

/** The primary on port 7000 is cut off at 10 s and healed at 15 s. Its replica was seen to have write 50. */
const CUT: Evidence = {
  fault: 'minority-cut',
  nodeTimeoutMs: 2000,
  port: 7000,
  faultFromMs: 10_000,
  faultToMs: 10_005,
  replicated: new Map([['log', 50]]),
  returning: { fromMs: 15_000, toMs: 15_200 },
  wasCopiedEmpty: false,
}
const KILL: Evidence = { ...CUT, fault: 'kill' }
const EMPTY: Evidence = { ...CUT, fault: 'restart-empty', returning: undefined, wasCopiedEmpty: true }

function write(number: number, sentAtMs: number, more: Partial<Write> = {}): Write {
  return {
    key: 'log',
    number,
    port: 7000,
    sentAtMs,
    endedAtMs: sentAtMs + 1,
    isAcknowledged: true,
    isRefused: false,
    ...more,
  }
}

describe('a lost write', () => {
  it.each([
    ['that the replica was not seen to have', KILL, write(51, 9990), 'not-replicated'],
    ['that the replica was seen to have', KILL, write(50, 9980), 'unexplained'],
    ['taken while the primary was cut off', CUT, write(60, 13_400), 'minority'],
    ['taken long after it should have noticed', CUT, write(60, 13_600), 'unexplained'],
    ['taken by a primary that was dead', KILL, write(60, 11_000), 'unexplained'],
    ['taken after it was back, before it had heard of its successor', CUT, write(70, 15_100), 'stale-route'],
    ['taken when it was a replica', CUT, write(70, 15_300), 'unexplained'],
    ['of another primary', CUT, write(60, 11_000, { port: 7001 }), 'unexplained'],
    ['from before a restart whose empty dataset was copied', EMPTY, write(1, 8000), 'restarted-empty'],
    ['from after that restart', EMPTY, write(90, 13_000), 'unexplained'],
    ['from before a restart that nobody copied', { ...EMPTY, wasCopiedEmpty: false }, write(1, 8000), 'unexplained'],
  ] as const)('%s', (_, evidence, lost, window) => {
    const { windows, examples } = judge(evidence, [{ write: lost, isThere: false }])
    expect(windows.filter((each) => each.lost > 0).map((each) => each.window)).toEqual([window])
    expect(examples).toEqual([
      { key: 'log', value: String(lost.number), port: lost.port, atMs: lost.endedAtMs - 10_000, window },
    ])
  })

  it('is one that was acknowledged', () => {
    const results = [
      { write: write(51, 9990), isThere: true },
      { write: write(52, 9995, { isAcknowledged: false }), isThere: false },
      { write: write(53, 9999, { isAcknowledged: false }), isThere: true },
    ]
    expect(judge(KILL, results)).toMatchObject({
      lost: 0,
      failedButKept: 1,
      windows: [
        { window: 'not-replicated', fromMs: -10, toMs: 5, lost: 0 },
        { window: 'stale-route', fromMs: 5000, toMs: 5200, lost: 0 },
      ],
    })
  })
})

it('writes are counted in stretches without gaps, of which one begins at the fault', () => {
  const writes = [write(0, 950), write(1, 1010), write(2, 1020), write(3, 1250, { isAcknowledged: false })]
  expect(stretchesOf(writes, new Set([writes[2]!]), 1000, 100)).toEqual([
    { fromMs: -100, acknowledged: 1, lost: 0, failed: 0 },
    { fromMs: 0, acknowledged: 2, lost: 1, failed: 0 },
    { fromMs: 100, acknowledged: 0, lost: 0, failed: 0 },
    { fromMs: 200, acknowledged: 0, lost: 0, failed: 1 },
  ])
})
