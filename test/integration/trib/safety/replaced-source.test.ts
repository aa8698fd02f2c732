import { describe, expect, it, onTestFinished } from 'vitest'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { TribCluster } from '../trib-cluster.ts'
import { sizesOf } from './filled-cluster.ts'
import { expectSuccess, openSlots, replicaOf, slotRun, startMove, unfinished } from './move-lab.ts'

const SLOTS = slotRun(0, 30)
const KEYS_A_SLOT = 400
const keysOf = (slot: number) => slotRun(0, KEYS_A_SLOT).map((i) => `{${tagOfSlot(slot)}}:${i}`)

describe.each([
  { kind: 'redis-server', how: 'fails over', way: [], then: 'resume' },
  { kind: 'redis-server', how: 'crashes', way: ['--pipeline', '20'], then: 'resume' },
  { kind: 'redis-8.8', how: 'fails over', way: ['--migration', 'keys'], then: 'rollback' },
  { kind: 'valkey-8', how: 'fails over', way: [], then: 'resume' },
] as const)('a source on $kind that $how during a move', ({ kind, how, way, then }) => {
  it.skipIf(isKindMissing(kind, 'a source that fails over'))(
    `hides no key until ${then}, and deleted ones stay deleted`,
    async () => {
      const cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1 })
      onTestFinished(() => cluster.stop())
      const [source, target, successor] = [cluster.nodes[0], cluster.nodes[1], await replicaOf(cluster, 0)]
      for (const slot of SLOTS) await source.call('mset', ...keysOf(slot).flatMap((key) => [key, 'value']))
      await source.call('wait', 1, 20_000)
      const move = await startMove(cluster, `0-${SLOTS.at(-1)}`, '--throttle', '1500', ...way)
      await until('keys arrive', async () => (await sizesOf(target))[0] > 1.5 * KEYS_A_SLOT, 30_000)
      await (how === 'crashes' ? source.crash() : successor.call('cluster', 'failover'))
      const { code, stdout, stderr } = await move.ended
      expect(code, stdout + stderr).toBe(1)

      await untilClusterOk([successor, target, cluster.nodes[2]])
      const client = cluster.client()
      onTestFinished(() => client.disconnect())
      const missing = async () => {
        const keys = SLOTS.flatMap(keysOf)
        const values = await Promise.all(keys.map((key) => client.get(key)))
        return keys.filter((_, i) => values[i] !== 'value')
      }
      expect(await missing()).toEqual([])
      const deleted = SLOTS.map((slot) => keysOf(slot)[7])
      for (const key of deleted) expect(await client.del(key)).toBe(1)

      expectSuccess(await cluster.trib(then, await unfinished(cluster), '--throttle', '100000000'))
      expect([await missing(), await openSlots([successor, target])]).toEqual([deleted, []])
    },
  )
})
