import { describe, expect, it, onTestFinished } from 'vitest'
import { clusterClient } from '../../../tools/support/cluster-client.ts'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { variants } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { describeOn } from '../on-kinds.ts'
import { TribCluster } from '../trib-cluster.ts'
import {
  expectServed,
  expectSuccess,
  fillSlots,
  keysOfSlots,
  replicaOf,
  startMove,
  unfinished,
  forgetEnd,
  slotRun,
  startTrib,
} from './move-lab.ts'

const SLOT = 5
const KEY_COUNT = 2000
const isSynced = async (node: TestNode): Promise<boolean> =>
  (await node.text('info', 'replication')).includes('master_link_status:up')

async function failOver(replica: TestNode, primary: TestNode): Promise<void> {
  await until('the replica is in sync', () => isSynced(replica), 30_000)
  await until(
    'it has taken over',
    async () => {
      if ((await replica.text('info', 'replication')).includes('role:master')) return true
      await replica.call('cluster', 'failover', 'takeover')
      return false
    },
    30_000,
  )
  await until('the former primary follows it', () => isSynced(primary), 30_000)
}

const ENDS = ['resume', 'rollback', 'fix'] as const

describeOn(['redis-6.2', 'redis-7.4'], 'a killed move whose source has failed over and back, on %s', (kind) => {
  it.each(kind === 'redis-6.2' ? variants(ENDS, 'rollback') : variants(ENDS, 'resume', 'fix'))(
    'keeps the keys that had moved: %s',
    async (then) => {
      const cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1 })
      onTestFinished(() => cluster.stop())
      const [source, target, replica] = [cluster.nodes[0]!, cluster.nodes[1]!, await replicaOf(cluster, 0)]
      await fillSlots(source, [SLOT], KEY_COUNT)
      const { child, ended } = await startMove(cluster, String(SLOT), '--throttle', '100', '--pipeline', '5')
      await until('keys have arrived', async () => (await keysOfSlots(target, [SLOT])) > 100)
      child.kill('SIGKILL')
      await ended
      await until(
        'the replica has caught up',
        async () => (await keysOfSlots(replica, [SLOT])) === (await keysOfSlots(source, [SLOT])),
      )
      await failOver(replica, source)
      await until(
        'the target knows the source as a replica',
        async () => new RegExp(`^${cluster.ids[0]!} \\S+ slave `, 'm').test(await target.text('cluster', 'nodes')),
        30_000,
      )
      await failOver(source, replica)
      await until(
        'the target has heard of it',
        async () =>
          new RegExp(`^${cluster.ids[0]!} \\S+ master .* 0-`, 'm').test(await target.text('cluster', 'nodes')),
        30_000,
      )
      const finished = await (then === 'fix'
        ? cluster.trib('fix', cluster.address(2), '--yes')
        : cluster.trib(then, await unfinished(cluster), '--throttle', '100000', '--pipeline', '200'))
      expectSuccess(finished)
      expect(finished.stdout).toMatch(/may be back[^]*Not fully verified/)
      expect([await keysOfSlots(source, [SLOT]), await keysOfSlots(target, [SLOT])].sort()).toEqual([0, KEY_COUNT])
      if (then !== 'fix') await expectServed(then === 'resume' ? target : source, [SLOT], KEY_COUNT)
      expect(await target.text('cluster', 'info')).toContain('cluster_state:ok')
    },
  )
})

describe.skipIf(isKindMissing('redis-7.4', 'a target that fails over'))(
  'a killed move that has left copies at its target',
  () => {
    it.each(['once', 'and back'])('brings back no deleted key after the target has failed over %s', async (how) => {
      const cluster = await TribCluster.start('redis-7.4', { primaries: 3, replicas: 1 })
      onTestFinished(() => cluster.stop())
      const [source, target, replica] = [cluster.nodes[0]!, cluster.nodes[1]!, await replicaOf(cluster, 1)]
      await fillSlots(source, [SLOT], KEY_COUNT)
      // A replica that is still waiting for its first sync would show the copies only after the hand-over.
      await until('the replica is in sync', () => isSynced(replica), 30_000)
      // The hand-over is a write, so the move can't get past its copies.
      await source.call('client', 'pause', 100_000, 'write')
      const { child, ended } = await startMove(cluster, String(SLOT))
      await until('copies have arrived', async () => (await keysOfSlots(replica, [SLOT])) > 0)
      child.kill('SIGKILL')
      await ended
      await until('the source has dropped the hand-over', async () =>
        (await source.text('info', 'clients')).includes('blocked_clients:0'),
      )
      await source.call('client', 'unpause')
      const [deleted, changed] = (await target.call('cluster', 'getkeysinslot', SLOT, 2)) as [string, string]
      expect([await source.call('del', deleted), await source.call('set', changed, 'newer')]).toEqual([1, 'OK'])
      await failOver(replica, target)
      if (how === 'and back') await failOver(target, replica)
      await until('the nodes agree', async () => (await cluster.trib('check', cluster.address(2))).code === 0, 30_000)

      const holderId = await (how === 'once' ? replica : target).text('cluster', 'myid')
      const move = ['reshard', cluster.address(2), '--to', holderId, '--ranges', String(SLOT), '--yes']
      expect(await cluster.trib(...move)).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('may have left old copies') as string,
      })
      expectSuccess(await cluster.trib('fix', cluster.address(2), '--yes', '--replace'))
      expect([await source.call('mget', deleted, changed), await keysOfSlots(source, [SLOT])]).toEqual([
        [null, 'newer'],
        KEY_COUNT - 1,
      ])
      expectSuccess(await cluster.trib(...move))
    })
  },
)

describeOn(
  variants(['redis-6.2', 'redis-7.4', 'redis-8'], 'redis-7.4'),
  'a killed rollback that has left copies at the source, on %s',
  (kind) => {
    it.each([
      { then: 'fix', failover: 'no node' },
      { then: 'fix', failover: 'the source' },
      { then: 'fix', failover: 'the target' },
      { then: 'rollback', failover: 'the source' },
      { then: 'rollback', failover: 'the target' },
    ])('brings back no deleted key in a $then after $failover has failed over', async ({ then, failover }) => {
      const cluster = await TribCluster.start(kind, { primaries: 3, replicas: 1 })
      onTestFinished(() => cluster.stop())
      const [source, target] = cluster.nodes
      const [sourceReplica, targetReplica] = [await replicaOf(cluster, 0), await replicaOf(cluster, 1)]
      await fillSlots(source, slotRun(0, SLOT + 1), KEY_COUNT)
      for (const replica of [sourceReplica, targetReplica])
        await until('the replica is in sync', () => isSynced(replica), 30_000)
      expectSuccess(await (await startMove(cluster, `0-${SLOT}`)).ended)
      forgetEnd(cluster, 'reshard')
      const operation = await unfinished(cluster)
      await until('the keys have left', async () => (await keysOfSlots(sourceReplica, [SLOT])) === 0)

      const { child, ended } = await startTrib(cluster, 'rollback', operation, '--throttle', String(KEY_COUNT))
      // The last slot waits for the throttle, and then can't get past its copies.
      await until('the others are back', async () => (await keysOfSlots(target, [SLOT - 1])) === 0, 30_000)
      await target.call('client', 'pause', 100_000, 'write')
      await until('copies have arrived', async () => (await keysOfSlots(sourceReplica, [SLOT])) > 1, 30_000)
      child.kill('SIGKILL')
      await ended
      await until('the target has dropped the hand-over', async () =>
        (await target.text('info', 'clients')).includes('blocked_clients:0'),
      )
      await target.call('client', 'unpause')
      const [deleted, changed] = await source.call('cluster', 'getkeysinslot', SLOT, 2)
      expect([await target.call('del', deleted), await target.call('set', changed, 'newer')]).toEqual([1, 'OK'])
      if (failover === 'the source') await failOver(sourceReplica, source)
      if (failover === 'the target') await failOver(targetReplica, target)

      const { stdout, ...finished } = await (then === 'fix'
        ? cluster.trib('fix', cluster.address(2), '--yes')
        : cluster.trib('rollback', operation, '--throttle', '100000'))
      const client = clusterClient([{ host: '127.0.0.1', port: cluster.nodes[2].port }], { slotsRefreshTimeout: 5000 })
      onTestFinished(() => client.disconnect())
      expect(await client.get(changed)).toBe('newer')
      // A successor of the owner can't tell a deleted key from one that was handed over.
      if (failover === 'the target') return expect(stdout).toContain('may be back')
      expectSuccess({ stdout, ...finished })
      expect(await client.get(deleted)).toBeNull()
    })
  },
)
