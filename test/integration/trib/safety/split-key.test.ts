import { describe, expect, it, onTestFinished } from 'vitest'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { startNode, type TestNode, untilClusterOk } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { TribCluster } from '../trib-cluster.ts'
import {
  expectSuccess,
  fillSlots,
  keysOfSlots,
  openSlots,
  replicaOf,
  slotRun,
  startMove,
  unfinished,
} from './move-lab.ts'

const LISTS = 1200
const CASES = [
  { kind: 'redis-7.4', slots: [0], then: 'resume' },
  { kind: 'redis-8.8', slots: [0, 1], then: 'rollback' },
] as const

describe.each(CASES)(
  'a list that had moved when its $kind source was lost, and that a client began anew',
  ({ kind, slots, then }) => {
    it.skipIf(isKindMissing(kind, 'keys that a failover splits'))(
      `is named by ${then}, which fails, and both values can be had`,
      async () => {
        const cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1 })
        try {
          const [source, target] = [cluster.nodes[0]!, cluster.nodes[1]!]
          const successor = await replicaOf(cluster, 0)
          await Promise.all(
            slots.flatMap((slot) =>
              slotRun(0, LISTS).map((i) => source.call('rpush', `{${tagOfSlot(slot)}}:${i}`, 'before')),
            ),
          )
          const { child, ended } = await startMove(cluster, `0-${slots.at(-1)!}`, '--throttle', '5', '--pipeline', '1')
          await until('keys have arrived', async () => (await keysOfSlots(target, [0])) > 1)
          child.kill('SIGKILL')
          await ended
          const [key] = (await target.call('cluster', 'getkeysinslot', 0, 1)) as [string]
          await until(
            'the replica knows that the key has gone',
            async () => !((await successor.call('cluster', 'getkeysinslot', 0, LISTS)) as string[]).includes(key),
          )
          await source.crash()
          await successor.call('cluster', 'failover', 'takeover')
          await until('the client has pushed', async () => (await successor.call('rpush', key, 'after')) === 1)
          await untilClusterOk([cluster.nodes[2]!])

          const operation = await unfinished(cluster)
          const { code, stdout, stderr } = await cluster.trib(then, operation, '--throttle', '100000000')
          expect(code, stdout + stderr).toBe(1)
          expect(stderr).toContain('1 key(s) were split')
          expect(stdout).toContain('Keys that clients have deleted there meanwhile may be back.')
          expect(stderr).toContain(`- ${key}\n`)
          const owner: TestNode = then === 'resume' ? target : successor
          expect(await keysOfSlots(owner, slots)).toBe(slots.length * LISTS)
          expect(await openSlots([successor, target])).toEqual([])
          const again = await cluster.trib(then, operation)
          expectSuccess(again)
          expect(again.stdout).toMatch(/may be back[^]*Not fully verified/)

          await Promise.all(
            cluster.nodes
              .filter((node) => node !== source)
              .map((node) => node.call('cluster', 'forget', cluster.ids[0]!)),
          )
          await owner.call('rename', key, `${key}:later`)
          expectSuccess(await cluster.trib(...(/slotscope trib (restore .*)/.exec(stderr)?.[1] ?? '').split(' ')))
          expect([await owner.call('lrange', key, 0, -1), await owner.call('lrange', `${key}:later`, 0, -1)]).toEqual([
            ['before'],
            ['after'],
          ])
        } finally {
          await cluster.stop()
        }
      },
    )
  },
)

describe.skipIf(isKindMissing('redis-7.4', 'a source that comes back with older data'))(
  'a key that had moved and was changed since, when its source comes back with older data',
  () => {
    it.each(['resume', 'rollback', 'fix'])('is named by %s, which fails, and both values can be had', async (then) => {
      const cluster = await TribCluster.start('redis-7.4', { primaries: 3 })
      onTestFinished(() => cluster.stop())
      const [source, target] = [cluster.nodes[0]!, cluster.nodes[1]!]
      await fillSlots(source, [0], LISTS)
      await source.call('save')
      const { child, ended } = await startMove(cluster, '0', '--throttle', '5', '--pipeline', '1')
      await until('keys have arrived', async () => (await keysOfSlots(target, [0])) > 1)
      child.kill('SIGKILL')
      await ended
      const [key] = (await target.call('cluster', 'getkeysinslot', 0, 1)) as [string]
      await target.call('asking')
      await target.call('set', key, 'newer')
      await source.crash()
      const again = await startNode('redis-7.4', source.port, undefined, source.folder)
      onTestFinished(() => again.stop())
      await untilClusterOk([again, target, cluster.nodes[2]!])

      const { code, stdout, stderr } = await (then === 'fix'
        ? cluster.trib('fix', cluster.address(2), '--yes')
        : cluster.trib(then, await unfinished(cluster), '--throttle', '100000000'))
      expect(code, stdout + stderr).toBe(1)
      expect(stdout).toContain('1 key(s) were split')
      expect(stdout).not.toContain('[OK] Verified')
      const owner = (await keysOfSlots(target, [0])) > 0 ? target : again
      expect(await keysOfSlots(owner, [0])).toBe(LISTS)
      await owner.call('rename', key, `${key}:older`)
      expectSuccess(await cluster.trib(...(/slotscope trib (restore .*)/.exec(stdout)?.[1] ?? '').split(' ')))
      expect(await owner.call('get', key)).toBe('newer')
    })
  },
)
