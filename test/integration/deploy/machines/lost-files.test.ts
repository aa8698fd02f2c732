import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { slotscope } from '../../../tools/support/program.ts'
import { IS_FULL } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { expectSuccess, kindsOr } from '../export-lab.ts'
import { lacksLab, startedPlan } from '../running-export.ts'

const WHAT = 'exports that lose files'
const SLOW = { timeout: 600_000 }
const KINDS = kindsOr('redis-8.8')

describe.skipIf(lacksLab(WHAT, ...KINDS))('an export', () => {
  it.each(KINDS)(
    'keeps its keys when a primary has lost its folder, after a stop and after a crash, on %s',
    SLOW,
    async (kind) => {
      const { lab, env, shell, untilSays, application } = await startedPlan(kind, { replicaCounts: [1, 1, 0] })
      await application.fill()
      const untilCopied = (primary: number, replica: number): Promise<unknown> =>
        untilSays(`./cli.sh -p ${primary} dbsize\n./cli.sh -p ${replica} dbsize`, /^(\d+\n)\1$/)
      await untilCopied(7000, 7003)
      await shell('./stop.sh\nrm -r data/7000')
      await lab.follow('Start', env)
      expect([await application.countKeys(), await shell('./cli.sh -p 7000 role')]).toEqual([
        1000,
        expect.stringMatching(/^slave\n127.0.0.1\n7003\n/),
      ])

      await untilCopied(7001, 7004)
      await shell('kill -9 "$(cat data/7001/redis.pid)"\nmv data/7001 lost')
      await lab.follow('Start', env)
      expect([await application.countKeys(), await shell('./cli.sh -p 7001 role')]).toEqual([
        1000,
        expect.stringMatching(/^slave\n127.0.0.1\n7004\n/),
      ])

      expectSuccess(await slotscope(['export', 'redis-conf', '--out', join(lab.folder, 'second')]))
      for (const script of ['start.sh', 'create-cluster.sh', 'restart.sh', 'pre-stop.sh 127.0.0.1:7000']) {
        expect(await lab.shell(`second/${script}`, env), 'a second export leaves these nodes alone').toMatchObject({
          code: 1,
          stderr: expect.stringMatching(/^Another server has 127.0.0.1:7000/) as string,
        })
      }
    },
  )

  it.each(KINDS)(
    'keeps the keys of a replica that does not answer while its primary comes back empty, on %s',
    SLOW,
    async (kind) => {
      const { lab, env, shell, untilSays, application } = await startedPlan(kind)
      await application.fill()
      await untilSays('./cli.sh -p 7000 dbsize\n./cli.sh -p 7003 dbsize', /^(\d+\n)\1$/)
      await shell(
        'kill -STOP "$(cat data/7003/redis.pid)"\nkill -9 "$(cat data/7000/redis.pid)"\nmv data/7000/appendonly* .',
      )
      expect(await lab.shell('./start.sh 7000', env)).toMatchObject({
        code: 1,
        stderr: expect.stringMatching(/^The node in data\/7000 has no append-only file/) as string,
      })

      await shell('cp -R appendonly* data/7000\nfor name in data/7000/appendonly*; do mv "$name" "$name.bak"; done')
      expect(await lab.shell('./start.sh 7000', env), 'a renamed one does not count').toMatchObject({
        code: 1,
        stderr: expect.stringMatching(/^The node in data\/7000 has no append-only file/) as string,
      })

      await shell('rm data/7000/nodes.conf\n./start.sh 7000\nkill -CONT "$(cat data/7003/redis.pid)"')
      await untilSays('./cli.sh -p 7000 acl log', /reason\nauth/)
      await lab.follow('Start', env)
      expect([await application.countKeys(), await shell('./cli.sh -p 7000 role')]).toEqual([
        1000,
        expect.stringMatching(/^slave\n127.0.0.1\n7003\n/),
      ])
      await untilSays('./cli.sh -p 7000 config get repl-diskless-sync-delay', /\n0\n$/)
    },
  )

  it.runIf(IS_FULL).each(KINDS)(
    'promotes the replica with the highest offset, and none if they have restarted, on %s',
    SLOW,
    async (kind) => {
      const { lab, env, shell, application } = await startedPlan(kind, { replicaCounts: [2, 2, 0] })
      const portsOf = async (primary: number): Promise<string[]> =>
        [...(await shell(`./cli.sh -p ${primary} info replication`)).matchAll(/port=(\d+)/g)]
          .map(([, port]) => port!)
          .sort()
      const [[stale, newer], [behind, ahead]] = [await portsOf(7000), await portsOf(7001)]
      const untilHas = (port: string, count: number): Promise<unknown> =>
        until(`${port} has ${count} keys`, async () => (await shell(`./cli.sh -p ${port} dbsize`)) === `${count}\n`)
      await shell('./cli.sh mset {b}1 old {b}2 old\n./cli.sh mset {c}1 old {c}2 old')
      for (const port of [stale, newer, behind, ahead]) await untilHas(port!, 2)

      await shell(
        `./cli.sh -p ${behind} config set masterauth wrong\n./cli.sh -p ${behind} client kill type master\n./cli.sh del {c}2`,
      )
      await untilHas(ahead!, 1)
      await shell(`kill -9 "$(cat data/7001/redis.pid)"\nmv data/7001 lost\n./start.sh 7001`)
      expect(await shell(`./cli.sh -p ${ahead} role`)).toMatch(/^master/)

      await shell(`./stop.sh ${stale}\n./cli.sh del {b}2`)
      await untilHas(newer!, 1)
      await shell(`./stop.sh\nrm -r data/7000\n./start.sh 7001 7002 ${ahead} ${stale} 7000\n./start.sh`)
      expect(await lab.shell('./create-cluster.sh', env)).toMatchObject({
        code: 1,
        stderr: expect.stringMatching(/^Nothing shows which of [^]*CLUSTER FAILOVER TAKEOVER/) as string,
      })
      expect(await shell(`./cli.sh -p ${stale} dbsize\n./cli.sh -p ${newer} dbsize`)).toBe('2\n1\n')
      await shell(`./cli.sh -p ${newer} cluster failover takeover`)
      await lab.follow('Start', env)
      for (const port of [stale, '7000', behind, '7001']) await untilHas(port!, 1)
      await application.fill()
    },
  )
})
