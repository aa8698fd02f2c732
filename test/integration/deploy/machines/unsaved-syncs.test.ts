import { describe, expect, it } from 'vitest'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { kindsOr } from '../export-lab.ts'
import { lacksLab, startedPlan } from '../running-export.ts'

const WHAT = 'exports whose replica has not saved its sync'
const SLOW = { timeout: 600_000 }
const KINDS = kindsOr('redis-7.4')

describe.skipIf(lacksLab(WHAT, ...KINDS, 'redis-7.4'))('an export', () => {
  it(
    'hands over to no replica whose keys are not on disk yet, and does not start one that was promoted all the same',
    SLOW,
    async () => {
      const { lab, env, shell, untilSays, application } = await startedPlan('redis-7.4')
      await shell('./stop.sh 7003')
      await application.fill()
      lab.edit('conf/redis-7003.conf', 'appendonly yes', 'appendonly yes\nrdb-key-save-delay 1000000')
      await shell('./start.sh 7003')
      await untilSays('./cli.sh -p 7003 info replication', /master_link_status:up/)
      expect(await lab.shell('./pre-stop.sh 127.0.0.1:7000', env)).toMatchObject({
        code: 1,
        stderr: expect.stringMatching(/^No replica/) as string,
      })

      await shell('./cli.sh -p 7003 cluster failover')
      await untilSays('./cli.sh -p 7000 info replication', /master_link_status:up/)
      await shell('pid=$(cat data/7003/redis.pid)\nkill -9 $pid $(cat /proc/$pid/task/$pid/children)')
      expect(await lab.shell('./start.sh 7003', env)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('not finished after a sync') as string,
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

  it.each(KINDS.filter((kind) => kind !== 'redis-6.2'))(
    'keeps the unsaved writes of a replica, and promotes it only once it has synced or when told to, on %s',
    SLOW,
    async (kind) => {
      // With a preamble, Valkey 9.1 leaves no temporary file after a sync.
      const { lab, env, shell, untilSays, application } = await startedPlan(kind, {
        edit: (each) =>
          each.addSettings('cluster-node-timeout 2000\ncluster-replica-validity-factor 0\naof-use-rdb-preamble no'),
      })
      const crashAfterSync = async (): Promise<void> => {
        lab.edit('conf/redis-7003.conf', 'appendonly yes', 'appendonly yes\nrdb-key-save-delay 1000000')
        await shell('./start.sh 7003')
        await untilSays('./cli.sh -p 7003 info replication', /master_link_status:up/)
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
      await untilSays('./cli.sh -p 7003 cluster nodes', /master,fail /)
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
      const { lab, env, shell, untilSays, application } = await startedPlan('valkey-9')
      await shell('./stop.sh 7003')
      await application.fill()
      // No rewrite could end in time.
      lab.edit('conf/redis-7003.conf', 'appendonly yes', 'appendonly yes\nrdb-key-save-delay 1000000')
      await shell('./start.sh 7003')
      await untilSays('./cli.sh -p 7003 info replication', /master_link_status:up/)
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
})
