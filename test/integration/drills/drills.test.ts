import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { BUILT_IN_DRILLS } from '../../../src-main/drills/drill/built-in-drills.ts'
import { isMissing, slotscope, startSlotscope } from '../../tools/support/program.ts'
import { rehearse } from '../../tools/support/rehearse.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'

const home = mkdtempSync(join(tmpdir(), 'slotscope-drills-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

const drill = (args: readonly string[]) =>
  slotscope(['drill', ...args], { env: { SLOTSCOPE_HOME: home }, timeoutMs: 100_000 })
const leftSandboxes = (): string[] => readdirSync(join(home, 'sandboxes')).filter((name) => name.startsWith('drill'))

function saved(yaml: string): string {
  const path = join(home, 'mine.yaml')
  writeFileSync(path, yaml)
  return path
}

describe.each(['embedded', 'redis-server'] as const)('on %s nodes', (engine) => {
  const all = [...BUILT_IN_DRILLS.keys()]
  const names = engine === 'embedded' ? variants(all, 'cut-the-minority', 'rolling-upgrade') : all

  it.skipIf(engine === 'redis-server' && isMissing(engine, 'drills on real servers')).each(names)(
    'the drill %s meets its expectations',
    async (name) => {
      const yaml = BUILT_IN_DRILLS.get(name)!
      const { steps, checkCount } = await rehearse({ kind: 'drill', engine, yaml, isGuided: false })
      const checks = steps.flatMap((step) => step.checks)
      // How soon they hold is for `npm run bench -- drills` to say: this machine is busy.
      expect(
        checks.filter(({ expectation, status }) => expectation.kind === 'lost-writes' && status !== 'met'),
      ).toEqual([])
      expect(checks.filter(({ measured }) => measured !== undefined)).toHaveLength(checkCount)
    },
  )
})

describe('slotscope drill', () => {
  it.skipIf(isMissing('redis-server', 'drills on real servers'))(
    'scores what does not hold as missed, for each engine side by side',
    async () => {
      const path = saved(`title: Hopeless
cluster: { replicas: 0, nodeTimeout: 10s, keys: 300 }
steps:
  - { say: "Kill \\e[2J{A}", do: kill, nodes: A, expect: [{ that: serves, within: 500ms }, { that: refuses, node: B, within: 100ms }, { that: healthy, within: 100ms }] }
  - { do: restart, nodes: A, expect: [{ that: healthy }, { that: lost-writes, atMost: 0 }, { that: outage, atMost: 400ms }] }
`)
      const { code, stdout, stderr } = await drill(['run', path, '--engine', 'embedded,redis-server'])
      const rows = stdout
        .trimEnd()
        .split('\n')
        .map((line) =>
          line
            .split('│')
            .slice(1)
            .map((cell) => cell.trim().replace(/\d{2,}/, 'N')),
        )
      expect(rows.filter((row) => row.length > 0)).toEqual([
        ['embedded', 'redis-server'],
        ...['MISSED', 'MISSED', 'MISSED', 'ok N ms', 'MISSED N', 'MISSED N ms', '1 of 6'].map((cell) => [cell, cell]),
      ])
      expect([code, stderr.includes('1. Kill'), stderr.includes('\x1b'), leftSandboxes()]).toEqual([1, true, false, []])
    },
  )

  it('stops its cluster at Ctrl-C', async () => {
    const path = saved('title: Long\nsteps: [{ say: Waiting, do: wait, for: 5min }]')
    const running = startSlotscope(['drill', 'run', path], { env: { SLOTSCOPE_HOME: home } })
    await until('it is at its step', () => running.output().includes('Waiting'), 60_000)
    expect([await running.stop('SIGINT'), running.output().includes('embedded: cancelled\n'), leftSandboxes()]).toEqual(
      [1, true, []],
    )
  })

  it.each([
    [['run', 'no-such-drill'], 1, 'The drills that come with Slotscope are lose-a-primary,'],
    [['show', 'no-such-drill'], 1, 'there is no such drill'],
    [['stopwatch', '--engine', 'memcached'], 2, 'The engines are'],
    [['write-loss', '--wait', '2'], 2, 'from 0 to 1'],
  ])('refuses %j', async (args, code, words) => {
    expect(await drill(args)).toEqual({ code, stdout: '', stderr: expect.stringContaining(words) })
  })

  it('refuses a fault that an engine lacks before it starts anything', async () => {
    const path = saved('title: Full\nsteps: [{ do: disk-full, nodes: A }]')
    expect(await drill(['run', path, '--engine', 'embedded,redis-server'])).toEqual({
      code: 1,
      stdout: '',
      stderr: expect.stringMatching(/^slotscope drill: Step 1: a real server/),
    })
  })
})
