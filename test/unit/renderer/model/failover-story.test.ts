import { describe, expect, it } from 'vitest'
import type { HistoryEntry, SentinelEvent } from '../../../../src-main/contract/model.ts'
import {
  FAILOVER_STEPS,
  latestFailover,
} from '../../../../src-renderer/features/topology/replication/failover-story.ts'

type Told = readonly [atMs: number, sentinel: string, name: string, event?: Partial<SentinelEvent>]

const primary = (address: string): Partial<SentinelEvent> => ({
  group: 'mymaster',
  about: { role: 'primary', address },
})
const replica = (address: string): Partial<SentinelEvent> => ({
  group: 'mymaster',
  about: { role: 'replica', address },
})

function entriesOf(...told: readonly Told[]): HistoryEntry[] {
  return told.map(([atMs, sentinel, name, event], id) => ({
    id,
    atMs,
    moreChanges: 0,
    changes: [
      {
        kind: 'sentinel',
        atMs,
        sentinel,
        event: {
          name,
          group: undefined,
          about: undefined,
          successor: undefined,
          epoch: undefined,
          leader: undefined,
          detail: '',
          ...event,
        },
      },
    ],
  }))
}

const FAILOVER: readonly Told[] = [
  [1000, 's1', '+sdown', primary(':7000')],
  [1100, 's2', '+sdown', primary(':7000')],
  [1200, 's2', '+odown', primary(':7000')],
  [1210, 's2', '+try-failover', primary(':7000')],
  [1220, 's2', '+vote-for-leader', { leader: 's2', epoch: 1 }],
  [1240, 's1', '+vote-for-leader', { leader: 's2', epoch: 1 }],
  [1300, 's2', '+elected-leader', primary(':7000')],
  [1400, 's2', '+selected-slave', replica(':7001')],
  [2000, 's2', '+promoted-slave', replica(':7001')],
  [2100, 's2', '+switch-master', { ...primary(':7000'), successor: ':7001' }],
  [2200, 's1', '+switch-master', { ...primary(':7000'), successor: ':7001' }],
]

describe('the story of a failover', () => {
  it('has who did what in each step, and when', () => {
    const story = latestFailover(entriesOf(...FAILOVER), 'mymaster')!
    expect(story).toMatchObject({ primary: ':7000', outcome: 'done', startedAtMs: 1000, endedAtMs: 2100 })
    expect(
      FAILOVER_STEPS.map((step) => story.actions[step].map(({ sentinel, whom }) => `${sentinel} ${whom}`)),
    ).toEqual([
      ['s1 :7000', 's2 :7000'],
      ['s2 :7000'],
      ['s2 s2', 's1 s2'],
      ['s2 :7000'],
      ['s2 :7001'],
      ['s2 :7001'],
      ['s2 :7001', 's1 :7001'],
    ])
  })

  it('is not that of another primary', () => {
    expect(latestFailover(entriesOf(...FAILOVER), 'orders')).toBeUndefined()
    expect(latestFailover([], 'mymaster')).toBeUndefined()
  })

  it('goes on when a slow sentinel suspects the old primary after all, and starts anew when the new one fails', () => {
    expect(latestFailover(entriesOf(...FAILOVER, [2300, 's3', '+sdown', primary(':7000')]), 'mymaster')).toMatchObject({
      outcome: 'done',
      startedAtMs: 1000,
    })
    expect(latestFailover(entriesOf(...FAILOVER, [9000, 's3', '+sdown', primary(':7001')]), 'mymaster')).toMatchObject({
      outcome: 'running',
      startedAtMs: 9000,
      primary: ':7001',
    })
  })

  it('ends when the primary answers everybody again', () => {
    const back = (sentinel: string): Told => [1500, sentinel, '-sdown', primary(':7000')]
    expect(latestFailover(entriesOf(...FAILOVER.slice(0, 2), back('s1')), 'mymaster')?.outcome).toBe('running')
    expect(latestFailover(entriesOf(...FAILOVER.slice(0, 2), back('s1'), back('s2')), 'mymaster')).toMatchObject({
      outcome: 'recovered',
      endedAtMs: 1500,
    })
  })

  it('ends when the leader gives up, and the next attempt goes on with those who suspect the primary', () => {
    const gaveUp: Told = [1600, 's2', '-failover-abort-no-good-slave', primary(':7000')]
    expect(
      latestFailover(
        entriesOf(...FAILOVER.slice(0, 7), [1500, 's1', '-failover-abort-not-elected', primary(':7000')]),
        'mymaster',
      )?.outcome,
    ).toBe('running')
    expect(latestFailover(entriesOf(...FAILOVER.slice(0, 7), gaveUp), 'mymaster')).toMatchObject({
      outcome: 'gaveUp',
      gaveUp: { sentinel: 's2' },
    })
    const again = latestFailover(
      entriesOf(...FAILOVER.slice(0, 7), gaveUp, [9000, 's1', '+try-failover', primary(':7000')]),
      'mymaster',
    )!
    expect([again.outcome, again.actions.suspect.length, again.actions.vote.length]).toEqual(['running', 2, 0])
  })
})
