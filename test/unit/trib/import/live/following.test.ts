import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { TribEvent } from '../../../../../src-main/trib/event.ts'
import { FollowMeter } from '../../../../../src-main/trib/import/live/follow-meter.ts'
import { SwitchOverCue } from '../../../../../src-main/trib/import/live/switch-over-cue.ts'
import { useStillTime } from '../../../../tools/support/still-time.ts'

describe('how the cluster follows', () => {
  beforeEach(() => useStillTime())

  it('is said at once, and then every five seconds, with the longest delay', () => {
    const events: TribEvent[] = []
    const meter = new FollowMeter((event) => void events.push(event))
    const round = (toldCount: number, waitedMs: number): void => {
      const sinceMs = performance.now()
      vi.advanceTimersByTime(waitedMs)
      meter.caughtUp({ keyCount: 3, toldCount, waitingCount: 1, sinceMs })
    }
    round(10, 5)
    for (const waitedMs of [1000, 2000, 1000, 1000]) round(60, waitedMs)
    expect(events).toEqual([
      { kind: 'following', keyCount: 3, changesPerSecond: 0, waitingCount: 1, behindMs: 5 },
      { kind: 'following', keyCount: 3, changesPerSecond: 10, waitingCount: 1, behindMs: 2000 },
    ])
  })
})

describe('the word to switch over', () => {
  const cueOf = async (...answers: readonly (boolean | undefined)[]): Promise<SwitchOverCue> => {
    const left = [...answers]
    const cue = new SwitchOverCue(async () => left.shift())
    await new Promise((resolve) => setImmediate(resolve))
    expect(left).toEqual([])
    return cue
  }

  it('is asked for until it is yes', async () => {
    const cue = await cueOf(false, false, true)
    expect(cue.isGiven).toBe(true)
    cue.refuseSilence()
  })

  it('is missing where nobody answers, or nobody can be asked', async () => {
    for (const cue of [await cueOf(false, undefined), new SwitchOverCue(undefined)]) {
      expect(cue.isGiven).toBe(false)
      expect(() => cue.refuseSilence()).toThrow(
        expect.objectContaining({
          code: 'DECLINED',
          lines: ['[ERR] Nobody says when to switch over.', expect.stringContaining('--yes')],
        }),
      )
    }
  })
})
