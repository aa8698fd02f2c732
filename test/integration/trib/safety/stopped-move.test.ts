import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { isKindMissing, type ServerKind } from '../../../tools/support/server-kinds.ts'
import { IS_FULL } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { ImportProcess } from '../live-import/import-process.ts'
import { describeOn } from '../on-kinds.ts'
import { TribCluster } from '../trib-cluster.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import {
  expectServed,
  expectSuccess,
  fillSlots,
  keysOfSlots,
  openSlots,
  slotRun,
  startMove,
  unfinished,
} from './move-lab.ts'

/** Two seconds are promised. A busy machine gets more; the keys that are left would take many minutes at these throttles. */
const STOP_MS = Number(process.env['TRIB_STOP_MS'] ?? 8000)
const UNTHROTTLED = ['--throttle', '100000000', '--pipeline', '1000']
const has = (...kinds: ServerKind[]): boolean => !kinds.some((kind) => isKindMissing(kind, 'moves that are stopped'))

/** Sends SIGINT once keys have arrived. @returns the last lines */
async function interrupt(cluster: TribCluster, slots: readonly number[], ...options: string[]): Promise<string> {
  const { child, ended } = await startMove(cluster, `${slots[0]!}-${slots.at(-1)!}`, ...options)
  await until('keys have arrived', async () => (await keysOfSlots(cluster.nodes[1]!, slots)) > 1)
  const stoppedAt = performance.now()
  child.kill('SIGINT')
  const { code, stdout, stderr } = await ended
  expect(code, stdout + stderr).toBe(1)
  expect(performance.now() - stoppedAt).toBeLessThan(STOP_MS)
  return stderr
}

describeOn(['redis-7.4', 'valkey-9.0'], 'Ctrl-C in a throttled move at %s', (kind) => {
  let cluster: TribCluster
  beforeAll(async () => void (cluster = await TribCluster.start(kind, { primaries: 3 })))
  afterAll(() => cluster.stop())

  const stops = [
    { slots: slotRun(0, 12), keysEach: 1000, options: ['--throttle', '1'], then: 'rollback', isClosed: true },
    { slots: slotRun(20, 1), keysEach: 100_000, options: ['--throttle', '1'], then: 'resume', isClosed: undefined },
    {
      slots: slotRun(30, 1),
      keysEach: 100_000,
      options: ['--throttle', '20', '--pipeline', '1'],
      then: 'rollback',
      isClosed: false,
    },
  ]
  // Each is tried on one kind in `npm test`.
  it.each(stops.filter(({ then }) => IS_FULL || (then === 'resume') === (kind === 'valkey-9.0')))(
    'stops at once with $keysEach keys a slot and $options, says which slots are open, and $then ends it',
    async ({ slots, keysEach, options, then, isClosed }) => {
      const [source, target] = [cluster.nodes[0]!, cluster.nodes[1]!]
      await fillSlots(source, slots, keysEach)
      const said = await interrupt(cluster, slots, ...options)
      const open = await openSlots(cluster.nodes)
      if (isClosed !== undefined) expect(open).toEqual(isClosed ? [] : slots)
      expect(said).toContain(
        open.length === 0
          ? 'no slot is open'
          : `1 slot(s) still open from ${cluster.address(0)} to ${cluster.address(1)}: ${open[0]!}.`,
      )
      expect((await keysOfSlots(source, slots)) + (await keysOfSlots(target, slots))).toBe(slots.length * keysEach)
      expectSuccess(await cluster.trib(then, await unfinished(cluster), ...UNTHROTTLED))
      await expectServed(then === 'resume' ? target : source, slots, keysEach)
      expect(await keysOfSlots(then === 'resume' ? source : target, slots)).toBe(0)
      await Promise.all([source.call('flushall'), target.call('flushall')])
    },
  )
})

describe.skipIf(!has('valkey-8', 'valkey-9'))('a move to a newer server, which alone can migrate atomically', () => {
  let cluster: TribCluster
  beforeAll(async () => void (cluster = await TribCluster.start(['valkey-8', 'valkey-9'], { primaries: 3 })))
  afterAll(() => cluster.stop())

  // The slots are empty, because the older server could not take keys back.
  it('is rolled back', async () => {
    const source = cluster.nodes[0]!
    await source.call('acl', 'setuser', 'default', '-cluster|setslot')
    expect((await (await startMove(cluster, '100-103')).ended).code).toBe(1)
    await source.call('acl', 'setuser', 'default', '+cluster|setslot')
    expectSuccess(await cluster.trib('rollback', await unfinished(cluster)))
    expect(await source.text('cluster', 'nodes')).toMatch(/myself,master .* 0-5460$/m)
    expect(await openSlots(cluster.nodes)).toEqual([])
  })

  it('is resumed after Ctrl-C', async () => {
    const slots = slotRun(0, 4)
    await fillSlots(cluster.nodes[0]!, slots, 1000)
    await interrupt(cluster, slots, '--throttle', '100')
    expectSuccess(await cluster.trib('resume', await unfinished(cluster), ...UNTHROTTLED))
    await expectServed(cluster.nodes[1]!, slots, 1000)
  })
})

it.skipIf(isKindMissing('redis-7.4', 'a new shard that fails over'))(
  'a stopped grow is resumed after its new shard has failed over',
  async () => {
    const { cluster, source } = await threePrimaries('redis-7.4', 2, ['--repl-diskless-sync-delay', '0'])
    await fillSlots(
      source,
      Array.from({ length: 300 }, (_, slot) => slot),
      1,
    )
    const growing = new ImportProcess(
      [
        'grow',
        cluster.address(0),
        cluster.address(3),
        cluster.address(4),
        '--replicas',
        '1',
        '--throttle',
        '50',
        '--yes',
      ],
      cluster.journalFolder,
    )
    const replica = cluster.nodes[4]!
    await until('the replica has keys', async () => Number(await replica.call('dbsize')) > 20, 60_000)
    await growing.end('SIGINT')
    await replica.call('cluster', 'failover', 'takeover')
    await until(
      'its primary follows it',
      async () => (await cluster.nodes[3]!.text('info', 'replication')).includes('master_link_status:up'),
      30_000,
    )
    expectSuccess(await cluster.trib('resume', growing.operation!, '--throttle', '10000', '--yes'))
    expect((await sizesOf(...cluster.nodes.slice(0, 3), replica)).reduce((sum, size) => sum + size)).toBe(300)
  },
)
