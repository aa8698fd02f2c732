import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { ServerLog } from '../../../../src-main/doctor/logs/log-data.ts'
import { timelineOf } from '../../../../src-main/doctor/logs/timeline.ts'
import { log, read } from './log-text.ts'

const timeline = (...logs: ServerLog[]) => timelineOf({ source: 'text', servers: [], logs })

const ELECTION = [
  '0 S Connection with master lost.',
  '0 S Connecting to MASTER 10.0.0.1:6379',
  '15 S FAIL message received from V about P',
  '16 S Starting a failover election for epoch 7.',
]
const WON = "17 S Failover election won: I'm the new master."
const VOTE = 'M Failover auth granted to R for epoch 7'
const DEMOTED = '40 M Configuration change detected. Reconfiguring myself as a replica of R'
const winner = log('r', "-900 M Node configuration loaded, I'm R", ...ELECTION, WON)

const sentinelFailover = (at: number, group: string, from: string, to: string) => [
  `${at} X +sdown master ${group} ${from} 1`,
  `${at} X +odown master ${group} ${from} 1 #quorum 2/2`,
  `${at} X +try-failover master ${group} ${from} 1`,
  `${at + 2} X +switch-master ${group} ${from} 1 ${to} 1`,
]

describe('the timeline', () => {
  it('tells one failover from the logs of the winner, a loser, a voter and the old primary', () => {
    const old = log('p', '39 C oO0OoO0OoO0Oo Redis is starting', "39 M Node configuration loaded, I'm P", DEMOTED)
    const { failovers, notes } = timeline(
      winner,
      log('s', ...ELECTION, DEMOTED.replace('M', 'S')),
      log('v', `16 ${VOTE}`),
      old,
    )
    expect(failovers).toMatchObject([{ oldPrimary: 'p', newPrimary: 'r', durationMs: 17_000, outcome: 'completed' }])
    expect(failovers[0].explanation.join(' ')).toMatch(/probably killed.*by r, s.*for r from v.*replica of r/)
    expect(notes).toEqual([])
  })

  it.each([
    ['unknown', ELECTION],
    ['failed', [...ELECTION, '50 S Currently unable to failover: Failover attempt expired.']],
    ['failed', ['0 S Manual failover user request accepted.', '5 S Manual failover timed out.']],
    ['completed', ['15 M Marking node P as failing', `16 ${VOTE}`, '17 M Cluster state changed: ok']],
  ])('finds the outcome %s in one log', (outcome, lines) => {
    expect(timeline(log('a', ...lines)).failovers).toMatchObject([{ outcome }])
  })

  it('does not blame a start after which the primary has served', () => {
    const old = log(
      'p',
      '-30 C oO0OoO0OoO0Oo Redis is starting',
      "-30 M Node configuration loaded, I'm P",
      '-28 M Cluster state changed: ok',
      DEMOTED,
    )
    expect(timeline(winner, old).failovers[0].explanation.join(' ')).toContain('did not restart')
  })

  it('does not guess which of two failed nodes was the primary', () => {
    const { failovers } = timeline(log('r', '14 S Marking node Q as failing', ...ELECTION.slice(2), WON))
    expect(failovers).toMatchObject([{ oldPrimary: undefined }])
  })

  it('corrects a time zone, and only reports a wrong clock', () => {
    const { entries, notes } = timeline(winner, log('zone', `7216 ${VOTE}`), log('clock', `56 ${VOTE}`))
    expect(entries.filter(({ kind }) => kind === 'vote-granted').map(({ time }) => time)).toEqual([
      '2026-03-01 12:00:16.000',
      '2026-03-01 12:00:56.000',
    ])
    expect(notes.join(' ')).toMatch(/shifted by -2 h.*differ by 40/)
  })

  it('takes a missing year from the other logs, and invents none', () => {
    const [old] = read(['1:M 01 Mar 12:01:00.000 # Cluster state changed: ok'])
    expect(timeline(old, winner).entries.at(-1)?.time).toBe('2026-03-01 12:01:00.000')
    expect(timeline(old).entries[0].time).toBe('03-01 12:01:00.000')
  })

  it('keeps the groups of sentinels apart, and a failover from the one back', () => {
    const lines = [
      ...sentinelFailover(0, 'one', 'a', 'b'),
      ...sentinelFailover(2, 'two', 'c', 'd'),
      ...sentinelFailover(9, 'one', 'b', 'a'),
    ]
    const { failovers } = timeline(log('x', ...lines), log('y', ...lines))
    expect(failovers.map(({ newPrimary, durationMs }) => `${newPrimary} ${durationMs}`)).toEqual([
      'b:1 2000',
      'd:1 2000',
      'a:1 2000',
    ])
  })

  it('has no gaps in its sentences, whichever lines were pasted', async () => {
    const all = [...ELECTION, WON, `16 ${VOTE}`, DEMOTED, ...sentinelFailover(0, 'g', 'a', 'b')]
    const lines = fc.array(fc.constantFrom(...all, ...all.map((line) => line.replace(/^\d+ \w /, ''))), {
      minLength: 1,
    })
    await fc.assert(
      fc.property(fc.array(lines), (texts) => {
        expect(JSON.stringify(timeline(...texts.map((text, i) => log(`n${i}`, ...text))))).not.toMatch(
          /undefined|NaN|null|Infinity/,
        )
      }),
    )
  })
})
