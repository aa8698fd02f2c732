import { describe, expect, it } from 'vitest'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { sizesOf, slotsAt, threePrimaries } from './filled-cluster.ts'
import { expectSuccess } from './move-lab.ts'

const WHAT = 'keys of a module'
/** Of slot 3300, at the first primary. */
const VECTOR = ['vadd', '{b}vectors', 'values', 2, 1, 2, 'element']
const WOULD_EXIT = {
  code: 1,
  stderr: expect.stringContaining('and exit: it lacks modules for its keys of type vectorset'),
}

describe.skipIf(isKindMissing('redis-7.4', WHAT) || isKindMissing('redis-8', WHAT))(
  'a server that reads the same RDB, but lacks a module',
  () => {
    it('does not become the replica of a primary with such keys', async () => {
      const { cluster, source } = await threePrimaries(['redis-8', 'redis-8', 'redis-8', 'redis-7.4'], 1)
      await source.call(...VECTOR)
      expect(
        await cluster.trib(
          'add-node',
          cluster.address(3),
          cluster.address(0),
          '--slave',
          '--master-id',
          cluster.ids[0]!,
        ),
      ).toMatchObject(WOULD_EXIT)
      expect(await source.text('cluster', 'info')).toContain('cluster_known_nodes:3')
    })

    it('does not join as a shard that would get such keys', async () => {
      const { cluster, source } = await threePrimaries(['redis-8', 'redis-8', 'redis-8', 'redis-7.4'], 1)
      await source.call('vadd', `{${tagOfSlot(0)}}`, ...VECTOR.slice(2))
      const grown = await cluster.trib('grow', cluster.address(0), cluster.address(3), '--replicas', '0', '--yes')
      expect([grown, await source.text('cluster', 'info')]).toMatchObject([
        { code: 1, stderr: expect.stringContaining('it has no modules') },
        expect.stringContaining('cluster_known_nodes:3'),
      ])
    })

    it('gives its last slot to one only if it stays a primary', async () => {
      const { cluster, source, target: old } = await threePrimaries(['redis-8', 'redis-7.4', 'redis-8'])
      await source.call(...VECTOR)
      const drain = () =>
        cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[0]!, '--ranges', '5461-10922', '--yes')
      expect([await drain(), await slotsAt(old)]).toMatchObject([WOULD_EXIT, '5461-10922'])
      await old.call('config', 'set', 'cluster-allow-replica-migration', 'no')
      expectSuccess(await drain())
      expect(await slotsAt(old)).toBe('')
    })

    it('keeps such keys from the primary that it follows', async () => {
      const { cluster, source, target } = await threePrimaries(['redis-8', 'redis-8', 'redis-8', 'redis-7.4'], 1)
      await source.call(...VECTOR)
      expectSuccess(
        await cluster.trib(
          'add-node',
          cluster.address(3),
          cluster.address(0),
          '--slave',
          '--master-id',
          cluster.ids[1]!,
        ),
      )
      await until(
        'the replica is online',
        async () => (await target.text('info', 'replication')).includes('state=online'),
        20_000,
      )
      const moved = await cluster.trib(
        'reshard',
        cluster.address(0),
        '--to',
        cluster.ids[1]!,
        '--ranges',
        '3300',
        '--yes',
      )
      expect([moved, await sizesOf(source, target)]).toMatchObject([
        { code: 1, stderr: expect.stringContaining('lacks modules that its primary has') },
        [1, 0],
      ])
    })
  },
)
