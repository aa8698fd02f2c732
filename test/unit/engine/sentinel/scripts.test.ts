import { describe, expect, it } from 'vitest'
import type { SentinelEffect } from '../../../../src-main/engine/sentinel/core/effects.ts'
import type { SentinelInput } from '../../../../src-main/engine/sentinel/core/inputs.ts'
import { openCore } from '../../../../src-main/engine/sentinel/core/open-core.ts'
import { seededRandom } from '../cluster/seeded-random.ts'
import { settledGroup, typesOf } from './settled-group.ts'

const LINES = ['notification-script main /bin/notify', 'client-reconfig-script main /bin/reconfigure']

type Run = Extract<SentinelEffect, { kind: 'run-script' }>
const runs = (effects: readonly SentinelEffect[]): Run[] => effects.filter((effect) => effect.kind === 'run-script')

describe('scripts', () => {
  it('run for each warning, and for clients when the primary changes', () => {
    const group = settledGroup({ sentinels: 1, quorum: 1, replicas: 1, lines: LINES })
    const [one] = [...group.sentinels.values()]
    group.servers.get(7000)!.crash()
    group.until('it has switched', () => group.primaryOf(one!).address.port === 7001)
    group.run(500)
    expect(runs(one!.effects)).toContainEqual(
      expect.objectContaining({ path: '/bin/notify', args: ['+sdown', 'master main 127.0.0.1 7000'] }),
    )
    expect(runs(one!.effects)).toContainEqual(
      expect.objectContaining({
        path: '/bin/reconfigure',
        args: ['main', 'leader', 'start', '127.0.0.1', '7000', '127.0.0.1', '7001'],
      }),
    )
  })

  it('run again after a pause that doubles, if they ask for it or are killed, and ten times at most', () => {
    const random = seededRandom(1)
    let nowMs = 1e12
    const lines = ['monitor main 127.0.0.1 7000 1', LINES[0]!].map((line) => ({ words: line.split(' ') }))
    const { core } = openCore(lines, { port: 26379, requirepass: '' }, { isExecutable: () => true }, { nowMs, random })
    const step = (input: SentinelInput): readonly SentinelEffect[] => core.step(input, { nowMs, random }).effects
    step({ kind: 'begin' })
    const pauses: number[] = []
    let last: readonly SentinelEffect[] = []
    for (let tries = 0; tries < 10; tries++) {
      const waitMs = core.state.scripts[0]!.startMs - nowMs
      if (tries > 0) {
        nowMs += waitMs - 1
        expect(runs(step({ kind: 'tick' })).filter((run) => run.scriptId === 1)).toEqual([])
        nowMs += 1
        pauses.push(waitMs)
      }
      expect(runs(step({ kind: 'tick' })).filter((run) => run.scriptId === 1)).toHaveLength(1)
      const asksForMore = tries % 2 === 0
      last = step({ kind: 'script-ended', scriptId: 1, exitCode: asksForMore ? 1 : 0, signal: asksForMore ? 0 : 9 })
    }
    expect(pauses).toEqual([1, 2, 4, 8, 16, 32, 64, 128, 256].map((times) => times * 30_000))
    expect(last).toContainEqual({ kind: 'event', level: 'warning', type: '-script-error', text: '/bin/notify 9 0' })
    expect(core.state.scripts.some(({ id }) => id === 1)).toBe(false)
  })

  it('are ended after a minute, and at most 16 run at once', () => {
    const group = settledGroup({ sentinels: 1, lines: [LINES[0]!] })
    const [one] = [...group.sentinels.values()]
    for (let at = 0; at < 300; at++)
      group.command(one!, {
        kind: 'set',
        name: 'main',
        changes: [{ option: 'quorum', words: ['1'], isSecret: false, values: { quorum: 1 } }],
      })
    expect(one!.core.state.scripts).toHaveLength(256)
    group.run(300)
    expect(one!.core.state.scripts.filter(({ isRunning }) => isRunning)).toHaveLength(16)
    group.run(61_000)
    expect(one!.effects.filter((effect) => effect.kind === 'kill-script').length).toBeGreaterThan(0)
    expect(typesOf(one!.events)).toContain('-script-timeout')
  })
})
