import { realpathSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { lacksNamespaces } from '../../tools/support/network-namespace.ts'
import { isMissing, slotscope } from '../../tools/support/program.ts'
import { isKindMissing, type RealKind, serverProgram } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { Application } from './application.ts'
import { ExportLab, expectSuccess, IS_THOROUGH, kindsOr, PASSWORD } from './export-lab.ts'
import type { Env } from './paper-network.ts'
import { paperMachines } from './paper-systemd.ts'

const WHAT = 'rolling restarts of exports'
const SLOW = { timeout: 600_000 }
const HOSTS = ['192.0.2.1', '192.0.2.2', '192.0.2.3']
/** In CLUSTER NODES. A primary that has just handed over keeps its flag there until its next ping. */
const SERVES_SLOTS = /connected \d/
const KINDS = { conf: kindsOr('redis-8.8'), systemd: kindsOr('redis-7.4') }

/** A running export of a plan, as redis.conf files. */
async function startedPlan(
  kind: RealKind,
  args: readonly string[] = [],
  edit?: (lab: ExportLab) => void,
): Promise<{ lab: ExportLab; env: Env; shell: (commands: string) => Promise<string>; application: Application }> {
  const lab = new ExportLab(kind)
  onTestFinished(() => lab.close())
  const env = { REDIS_PASSWORD: PASSWORD }
  expectSuccess(await slotscope(['export', 'redis-conf', '--out', lab.folder, ...args]))
  edit?.(lab)
  await lab.follow('Start', env)
  return {
    lab,
    env,
    shell: async (commands) => expectSuccess(await lab.shell(commands, env)),
    application: new Application(lab, 'host', () => '127.0.0.1:7002'),
  }
}

describe.skipIf(
  lacksNamespaces(WHAT) ||
    isMissing('openssl', WHAT) ||
    [...KINDS.conf, ...KINDS.systemd, 'redis-6.2' as const, 'redis-7.4' as const].some((kind) =>
      isKindMissing(kind, WHAT),
    ),
)('an export', () => {
  it.each(KINDS.conf)(
    'as redis.conf files keeps its keys through a rolling restart and a stop, on %s',
    SLOW,
    async (kind) => {
      const lab = new ExportLab(kind)
      onTestFinished(() => lab.close())
      const env = { REDIS_PASSWORD: PASSWORD }
      await lab.exportSandbox('redis-conf', IS_THOROUGH)
      await lab.follow('Start', env)
      const application = new Application(lab, 'host', () => '127.0.0.1:7000')
      await application.fill()
      const pids = async (): Promise<string[]> =>
        expectSuccess(await lab.shell('cat data/*/redis.pid'))
          .trim()
          .split('\n')
      const before = await pids()
      await application.expectUndisturbedBy(() => lab.follow('Restart', env))
      expect(new Set([...before, ...(await pids())]).size).toBe(12)

      expect(await lab.shell('./stop.sh 7003\n./pre-stop.sh 127.0.0.1:7000', env)).toMatchObject({
        code: 1,
        stderr: 'No replica that is in sync has taken over from 127.0.0.1:7000.\n',
      })
      expect(await lab.shell('WAIT_SECONDS=0 ./restart.sh', env)).toMatchObject({
        code: 1,
        stdout: expect.not.stringContaining('Restarting') as string,
        stderr: 'Gave up waiting until 127.0.0.1:7003 is ready.\n',
      })
      if (!IS_THOROUGH)
        expect(await lab.shell('./stop.sh', { REDIS_PASSWORD: 'wrong' })).toMatchObject({
          code: 1,
          stderr: '127.0.0.1:7000 does not accept this password.\n',
        })
      await lab.follow('Stop', env)
      await lab.follow('Start', env)
      expect(await application.countKeys()).toBe(1000)
      lab.expectNoPasswordInArguments()
    },
  )

  it('hands over without a lost write when the replica may not stand in a second election yet', SLOW, async () => {
    const lab = new ExportLab('redis-6.2')
    onTestFinished(() => lab.close())
    const env = { REDIS_PASSWORD: PASSWORD }
    expectSuccess(await slotscope(['export', 'redis-conf', '--out', lab.folder]))
    lab.edit('conf/redis-7003.conf', 'cluster-node-timeout 15000', 'cluster-node-timeout 300000')
    await lab.follow('Start', env)
    const application = new Application(lab, 'host', () => '127.0.0.1:7000')
    await application.fill()
    const handOver = (port: number): string =>
      `./wait-ready.sh\n./pre-stop.sh 127.0.0.1:${port}\n./cli.sh -p ${port} config set cluster-replica-no-failover no`
    await application.expectUndisturbedBy(async () =>
      expectSuccess(await lab.shell([7000, 7003, 7000].map(handOver).join('\n'), env)),
    )
    expect(expectSuccess(await lab.shell('cat log/redis-7003.log'))).toContain('Taking over the master')

    lab.edit('stop.sh', 'set -eu', 'exit 1')
    expect((await lab.shell('./restart.sh', env)).code).toBe(1)
    expect(
      expectSuccess(await lab.shell('./cli.sh config get cluster-replica-no-failover', env)),
      'a failed restart leaves failovers on',
    ).toBe('cluster-replica-no-failover\nno\n')
  })

  it.each(KINDS.conf)(
    'keeps its keys when a primary has lost its folder, after a stop and after a crash, on %s',
    SLOW,
    async (kind) => {
      const { lab, env, shell, application } = await startedPlan(kind)
      await application.fill()
      const untilCopied = (primary: number, replica: number): Promise<unknown> =>
        until(
          'the replica has the keys',
          async () => (await shell(`./cli.sh -p ${primary} dbsize`)) === (await shell(`./cli.sh -p ${replica} dbsize`)),
        )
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

  it.each(KINDS.conf)(
    'keeps the keys of a replica that does not answer while its primary comes back empty, on %s',
    SLOW,
    async (kind) => {
      const { lab, env, shell, application } = await startedPlan(kind)
      await application.fill()
      const size = await shell('./cli.sh -p 7000 dbsize')
      await until('the replica has the keys', async () => (await shell('./cli.sh -p 7003 dbsize')) === size)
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
      await until('the empty node has refused the replica', async () =>
        /reason\nauth/.test(await shell('./cli.sh -p 7000 acl log')),
      )
      await lab.follow('Start', env)
      expect([await application.countKeys(), await shell('./cli.sh -p 7000 role')]).toEqual([
        1000,
        expect.stringMatching(/^slave\n127.0.0.1\n7003\n/),
      ])
      await until('the node sends copies again', async () =>
        (await shell('./cli.sh -p 7000 config get repl-diskless-sync-delay')).endsWith('\n0\n'),
      )
    },
  )

  it(
    'hands over to no replica whose keys are not on disk yet, and does not start one that was promoted all the same',
    SLOW,
    async () => {
      const { lab, env, shell, application } = await startedPlan('redis-7.4')
      await shell('./stop.sh 7003')
      await application.fill()
      lab.edit('conf/redis-7003.conf', 'appendonly yes', 'appendonly yes\nrdb-key-save-delay 1000000')
      await shell('./start.sh 7003')
      await until('the replica has the keys in memory', async () =>
        (await shell('./cli.sh -p 7003 info replication')).includes('master_link_status:up'),
      )
      expect(await lab.shell('./pre-stop.sh 127.0.0.1:7000', env)).toMatchObject({
        code: 1,
        stderr: expect.stringMatching(/^No replica/) as string,
      })

      await shell('./cli.sh -p 7003 cluster failover')
      await until('it has taken over', async () =>
        (await shell('./cli.sh -p 7000 info replication')).includes('master_link_status:up'),
      )
      await shell('pid=$(cat data/7003/redis.pid)\nkill -9 $pid $(cat /proc/$pid/task/$pid/children)')
      expect(await lab.shell('./start.sh 7003', env)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('not finished its append-only file') as string,
      })
      lab.edit('conf/redis-7003.conf', 'rdb-key-save-delay 1000000', '')
      await shell('rm data/7003/nodes.conf')
      expect(await lab.shell('./start.sh 7003', env)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('keys but no nodes.conf') as string,
      })
      await shell('mv data/7003 aside')
      await lab.follow('Start', env)
      expect(await application.countKeys()).toBe(1000)
    },
  )

  it.each(KINDS.systemd.filter((kind) => kind !== 'redis-6.2'))(
    'keeps the unsaved writes of a replica, and promotes it only once it has synced or when told to, on %s',
    SLOW,
    async (kind) => {
      // With a preamble, Valkey 9.1 leaves no temporary file after a sync.
      const { lab, env, shell, application } = await startedPlan(kind, [], (each) => {
        for (const port of [7000, 7001, 7002, 7003, 7004, 7005])
          each.edit(
            `conf/redis-${port}.conf`,
            'cluster-node-timeout 15000',
            'cluster-node-timeout 2000\ncluster-replica-validity-factor 0\naof-use-rdb-preamble no',
          )
      })
      const crashAfterSync = async (): Promise<void> => {
        lab.edit('conf/redis-7003.conf', 'appendonly yes', 'appendonly yes\nrdb-key-save-delay 1000000')
        await shell('./start.sh 7003')
        await until('the replica has the keys in memory', async () =>
          (await shell('./cli.sh -p 7003 info replication')).includes('master_link_status:up'),
        )
        await shell('./cli.sh set {b}late unsaved')
        await until(
          'the write is in the temporary file',
          async () => (await lab.shell('grep -q unsaved data/7003/*/temp-*.incr')).code === 0,
        )
        await shell('pid=$(cat data/7003/redis.pid)\nkill -9 $pid $(cat /proc/$pid/task/$pid/children)')
        lab.edit('conf/redis-7003.conf', 'rdb-key-save-delay 1000000', '')
      }
      const untilReleased = (): Promise<unknown> =>
        until('the replica may fail over', async () => !(await shell('ls data/7003')).includes('.hold'))
      await shell('./stop.sh 7003')
      await application.fill()
      await crashAfterSync()
      await shell('./start.sh 7003')
      await untilReleased()
      expect(
        await shell(
          './cli.sh -p 7003 config get replica-priority\n./cli.sh -p 7003 config get cluster-replica-validity-factor',
        ),
      ).toBe('replica-priority\n100\ncluster-replica-validity-factor\n0\n')
      await shell('./wait-ready.sh\n./stop.sh 7003')

      await crashAfterSync()
      expect(await shell('kill -9 "$(cat data/7000/redis.pid)"\nmv data/7000 lost\n./start.sh 7003')).toContain(
        'its keys are old',
      )
      await shell('./stop.sh 7003\n./start.sh 7003')
      await until('the replica sees that its primary has failed', async () =>
        /master,fail /.test(await shell('./cli.sh -p 7003 cluster nodes')),
      )
      await shell('./start.sh')
      expect(await lab.shell('./create-cluster.sh', env)).toMatchObject({
        code: 1,
        stderr: expect.stringMatching(
          /^127.0.0.1:7003 is kept out of failovers[^]*CLUSTER FAILOVER TAKEOVER/,
        ) as string,
      })
      expect(await shell('./cli.sh -p 7003 role')).toMatch(/^slave/)

      await shell('./cli.sh -p 7003 cluster failover takeover')
      await lab.follow('Start', env)
      await untilReleased()
      expect([await application.countKeys(), await shell('grep -l unsaved data/7003/unsynced-* | wc -l')]).toEqual([
        1000,
        '2\n',
      ])
    },
  )

  it.skipIf(isKindMissing('valkey-9', WHAT))(
    'needs no hold on Valkey 9.1, whose replica has saved a full sync as soon as its link is up',
    SLOW,
    async () => {
      const { lab, env, shell, application } = await startedPlan('valkey-9')
      await shell('./stop.sh 7003')
      await application.fill()
      // No rewrite could end in time.
      lab.edit('conf/redis-7003.conf', 'appendonly yes', 'appendonly yes\nrdb-key-save-delay 1000000')
      await shell('./start.sh 7003')
      await until('the replica has the keys in memory', async () =>
        (await shell('./cli.sh -p 7003 info replication')).includes('master_link_status:up'),
      )
      await shell('./cli.sh set {b}late after-sync')
      await until('the write is in a file', async () => (await lab.shell('grep -rq after-sync data/7003')).code === 0)
      await shell('kill -9 $(cat data/7003/redis.pid) $(cat data/7000/redis.pid)\nmv data/7000 lost')
      lab.edit('conf/redis-7003.conf', 'rdb-key-save-delay 1000000', '')
      await lab.follow('Start', env)
      expect([
        await application.countKeys(),
        await shell('./cli.sh get {b}late'),
        await shell('./cli.sh -p 7003 role'),
      ]).toEqual([1000, 'after-sync\n', expect.stringMatching(/^master/)])
    },
  )

  it.runIf(IS_THOROUGH).each(KINDS.conf)(
    'promotes the replica with the highest offset, and none if they have restarted, on %s',
    SLOW,
    async (kind) => {
      const { lab, env, shell, application } = await startedPlan(kind, ['--replicas', '2'])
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

  it.each(KINDS.systemd)(
    'as units on three machines keeps its keys through a rolling restart and the reboot of a machine, on %s',
    SLOW,
    async (kind) => {
      const lab = new ExportLab(kind)
      onTestFinished(() => lab.close())
      await lab.exportSandbox('systemd', IS_THOROUGH, '--announce', HOSTS.join())
      const [makeSecrets, start, create] = lab.steps('Start')
      expectSuccess(await lab.shell(makeSecrets!, { REDIS_PASSWORD: PASSWORD }))
      const machines = paperMachines(lab, HOSTS)
      for (const machine of machines) expectSuccess(await machine.shell(start!))
      expectSuccess(await machines[0]!.shell(create!))
      const application = new Application(lab, 'host', () => `${HOSTS[0]}:7000`)
      await application.fill()

      await application.expectUndisturbedBy(async () => {
        for (const machine of machines) expectSuccess(await machine.shell(lab.steps('Restart')[0]!))
        const primaries = expectSuccess(await machines[0]!.shell('sudo /etc/redis-cluster/cli.sh cluster nodes'))
          .split('\n')
          .filter((line) => SERVES_SLOTS.test(line))
        expect(primaries.map((line) => line.split(/[ :]/)[1]).sort(), 'each machine has a primary').toEqual(HOSTS)
        expectSuccess(await machines[1]!.shell(lab.steps('Stop')[0]!))
        expectSuccess(await machines[1]!.shell(`${start}sudo /etc/redis-cluster/wait-ready.sh`))
      })
      expect(expectSuccess(await machines[2]!.shell(`${lab.steps('Connect')[0]!.trim()} get key:1`))).toBe('key:1\n')
      lab.expectNoPasswordInArguments()
    },
  )

  it.runIf(IS_THOROUGH)('as units on three machines puts no upgraded primary over an older replica', SLOW, async () => {
    const lab = new ExportLab('redis-7.4')
    onTestFinished(() => lab.close())
    expectSuccess(await slotscope(['export', 'systemd', '--out', lab.folder, '--announce', HOSTS.join()]))
    const [makeSecrets, start, create] = lab.steps('Start')
    expectSuccess(await lab.shell(makeSecrets!, { REDIS_PASSWORD: PASSWORD }))
    const machines = paperMachines(lab, HOSTS)
    for (const machine of machines) expectSuccess(await machine.shell(start!))
    expectSuccess(await machines[0]!.shell(create!))
    const application = new Application(lab, 'host', () => `${HOSTS[0]}:7000`)
    await application.fill()
    // Only nodes that start from now on get it.
    lab.addProgram(
      'redis-server',
      `#!/bin/sh\nexec '${realpathSync(dirname(serverProgram('redis-8.8')))}/redis-8.8-server' "$@"\n`,
    )
    const primaryHosts = async (): Promise<string[]> =>
      expectSuccess(await machines[0]!.shell('sudo /etc/redis-cluster/cli.sh cluster nodes'))
        .split('\n')
        .filter((line) => SERVES_SLOTS.test(line))
        .map((line) => line.split(/[ :]/)[1]!)
        .sort()
    expectSuccess(await machines[0]!.shell(lab.steps('Restart')[0]!))
    expect(await primaryHosts()).not.toContain(HOSTS[0])
    for (const machine of machines.slice(1)) expectSuccess(await machine.shell(lab.steps('Restart')[0]!))
    expect([await primaryHosts(), await application.countKeys()]).toEqual([HOSTS, 1000])
  })
})
