import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { startNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { itOn } from '../on-kinds.ts'
import { CLUSTER_ARGUMENTS } from '../trib-cluster.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { expectSuccess, fillSlots } from './move-lab.ts'

const NO_DELAY = ['--repl-diskless-sync-delay', '0']

it.skipIf(isKindMissing('redis-8', 'an older replica') || isKindMissing('redis-8.8', 'an older replica'))(
  'an older replica of the source loses the keys that move',
  async () => {
    const {
      cluster,
      source: older,
      target,
    } = await threePrimaries(['redis-8', 'redis-8.8', 'redis-8.8', 'redis-8.8'], 1, NO_DELAY)
    await fillSlots(older, [0], 10)
    expectSuccess(
      await cluster.trib(
        'add-node',
        cluster.address(3),
        cluster.address(0),
        '--replica',
        '--master-id',
        cluster.ids[0]!,
        '--yes',
      ),
    )
    expectSuccess(await cluster.trib('failover', cluster.address(3), '--yes'))
    await until(
      'it follows',
      async () => (await older.text('info', 'replication')).includes('master_link_status:up'),
      30_000,
    )
    expectSuccess(await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '0', '--yes'))
    await expect.poll(() => sizesOf(older, target), { timeout: 10_000 }).toEqual([0, 10])
  },
)

it.skipIf(isKindMissing('redis-7.4', 'a replica that has skipped a command')).each([true, false])(
  'a restart goes on after a replica that has skipped a command only if that syncs in full (from its RDB file: %s)',
  async (keepsFile) => {
    const { cluster, source } = await threePrimaries('redis-7.4', 3, NO_DELAY)
    for (const i of [0, 1, 2])
      expectSuccess(
        await cluster.trib(
          'add-node',
          cluster.address(i + 3),
          cluster.address(0),
          '--replica',
          '--master-id',
          cluster.ids[i]!,
          '--yes',
        ),
      )
    const restarting = new ImportProcess(['restart', cluster.address(0), '--yes'], cluster.journalFolder)
    await restarting.says(' now. The next step')
    const at = cluster.nodes.findIndex(({ port }) => restarting.output.includes(`Restart 127.0.0.1:${port} now`))
    const [replica, primary, tag] = [
      cluster.nodes[at]!,
      cluster.nodes[at - 3] ?? source,
      ['{b}', '{c}', '{a}'][at - 3]!,
    ]
    // The replica has another type under this name, so it fails to run the command.
    await replica.call('debug', 'populate', 1, tag)
    await primary.call('hset', `${tag}:0`, 'field', 'value')
    await restarting.says('Start it without its RDB and AOF files')
    await replica.call('save')
    await replica.crash()
    if (!keepsFile) rmSync(join(replica.folder, 'dump.rdb'))
    const again = await startNode(replica.kind, replica.port, CLUSTER_ARGUMENTS, replica.folder)
    onTestFinished(() => again.stop())
    await until(
      'it stops, or goes on',
      () => restarting.output.includes('[ERR]') || restarting.output.split(' now. The next step').length > 2,
      60_000,
    )
    expect(restarting.output.includes('came back without a full sync')).toBe(keepsFile)
  },
)

itOn(
  ['redis-7.4', 'valkey-9'],
  'a restart and a failover are in doubt only where replicas may miss HPERSIST: %s',
  async (kind) => {
    const { cluster, source } = await threePrimaries(kind, 3, NO_DELAY)
    for (const i of [0, 1, 2])
      expectSuccess(
        await cluster.trib(
          'add-node',
          cluster.address(i + 3),
          cluster.address(0),
          '--replica',
          '--master-id',
          cluster.ids[i]!,
          '--yes',
        ),
      )
    await source.call('hpersist', '{b}', 'fields', 1, 'field')
    const [plan, failover] = [
      await cluster.trib('restart', cluster.address(0), '--dry-run'),
      await cluster.trib('failover', cluster.address(3), '--yes'),
    ]
    expect([failover.code, plan.stdout.includes('HPERSIST'), failover.stdout.includes('Not fully verified')]).toEqual([
      0,
      kind === 'redis-7.4',
      kind === 'redis-7.4',
    ])
  },
)

it.skipIf(isKindMissing('redis-8.8', 'idempotent streams'))(
  'a replica that has taken an entry for a duplicate does not take over',
  async () => {
    const { cluster, source } = await threePrimaries('redis-8.8', 1, NO_DELAY)
    const replica = cluster.nodes[3]!
    expectSuccess(
      await cluster.trib(
        'add-node',
        cluster.address(3),
        cluster.address(0),
        '--replica',
        '--master-id',
        cluster.ids[0]!,
        '--yes',
      ),
    )
    const add = (id = 'repeated'): Promise<unknown> =>
      source.call('xadd', '{b}', 'idmp', 'producer', id, '*', 'field', 'value')
    await source.call('xadd', '{b}', '*', 'field', 'value')
    await source.call('xcfgset', '{b}', 'idmp-duration', 1)
    const failOver = (...more: string[]) => cluster.trib('failover', cluster.address(3), '--yes', ...more)
    await add('single')
    expectSuccess(await failOver('--dry-run'))
    // It gets both commands at once, within the window of the first.
    replica.process.child.kill('SIGSTOP')
    const first = await add()
    await until('the window has passed', async () => (await add()) !== first, 20_000).finally(() =>
      replica.process.child.kill('SIGCONT'),
    )
    await source.call('xadd', '{b}', '*', 'field', 'value')
    await source.call('wait', 1, 10_000)
    await replica.call('readonly')
    expect([await source.call('xlen', '{b}'), await replica.call('xlen', '{b}')]).toEqual([5, 4])
    expect(await failOver()).toMatchObject({ code: 1, stderr: expect.stringContaining('lacks entries of stream') })
    // A stream that the user may not read must not end the check of the others.
    await source.call('xadd', 'hidden{b}', '*', 'field', 'value')
    for (const node of [source, replica]) await node.call('acl', 'setuser', 'default', 'resetkeys', '~{b}')
    expect(await failOver('--dry-run')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('lacks entries of stream'),
    })
    for (const command of ['scan', 'xinfo', 'xrange', 'readonly', 'info']) {
      for (const node of [source, replica]) await node.call('acl', 'setuser', 'default', '~*', '+@all', `-${command}`)
      const { stdout, stderr } = await failOver('--dry-run')
      expect(stdout + stderr).toMatch(new RegExp(`may not check .* a failover then loses .*${command}`, 'i'))
    }
  },
)
