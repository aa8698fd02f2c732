import { describe, expect, it } from 'vitest'
import { Pace } from '../../../src-main/topology/connections/pace.ts'
import type { ScanSpeed } from '../../../src-main/topology/connections/connections-data.ts'

function pacedNode() {
  const time = { nowMs: 1000, busyMs: 0 }
  const pace = new Pace({ nowMs: () => time.nowMs, wait: async (durationMs) => void (time.nowMs += durationMs) })
  const scan = async (speed: ScanSpeed, turnCount: number, workMs: number, networkMs = 0): Promise<void> => {
    for (let turn = 0; turn < turnCount; turn++) {
      await pace.take(speed, 10, async () => {
        time.nowMs += workMs + networkMs
        time.busyMs += workMs
      })
    }
  }
  return { time, pace, scan, share: () => time.busyMs / (time.nowMs - 1000) }
}

describe('the pace of scans', () => {
  it.each([
    ['gentle', 0.02],
    ['normal', 0.1],
    ['fast', 0.5],
  ] as const)("%s takes %f of a node's time, and shows that", async (speed, most) => {
    for (const workMs of [0.05, 1, 20]) {
      const { pace, scan, share } = pacedNode()
      await scan(speed, 2000, workMs)
      expect(share() / most).toBeCloseTo(1, 1)
      expect(pace.load.busyShare / most).toBeCloseTo(1, 1)
      expect(pace.load.commandsPerS / ((10 * 1000 * most) / workMs)).toBeCloseTo(1, 1)
    }
  })

  it('holds for three scans together', async () => {
    const { scan, share } = pacedNode()
    await Promise.all([scan('normal', 500, 1), scan('normal', 500, 3), scan('normal', 500, 2)])
    expect(share()).toBeCloseTo(0.1, 2)
  })

  it('does not rest for the time on the network', async () => {
    const { time, pace, scan, share } = pacedNode()
    await pace.timeRoundTrip(async () => (time.nowMs += 8))
    await scan('normal', 1000, 2, 8)
    expect(share()).toBeCloseTo(0.1, 2)
  })

  it('goes on after a turn that failed, rests at most 5 s after a frozen node, and shows no load when it is over', async () => {
    const { time, pace, scan } = pacedNode()
    await expect(pace.take('normal', 1, () => Promise.reject(new Error('lost')))).rejects.toThrow('lost')
    await scan('normal', 1, 9000)
    await scan('normal', 1, 1)
    expect(time.nowMs).toBe(1000 + 9000 + 5000 + 1)
    time.nowMs += 3000
    expect(pace.load).toEqual({ commandsPerS: 0, busyShare: 0 })
  })
})
