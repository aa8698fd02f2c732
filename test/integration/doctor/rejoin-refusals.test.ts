import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { diagnoseLive } from '../../tools/support/doctor.ts'
import { lacksNamespaces } from '../../tools/support/network-namespace.ts'
import { KEYS_PER_SHARD, PodCluster, PORT, type Pod } from '../../tools/support/pod-cluster.ts'
import { slotscope } from '../../tools/support/program.ts'
import { until } from '../../tools/support/until.ts'

const addresses = (pods: readonly Pod[]) => pods.map(({ address }) => address)

async function withPods(run: (pods: Pod[], moveAll: () => Promise<void>) => Promise<void>): Promise<void> {
  const cluster = new PodCluster('redis-server')
  try {
    const pods = await cluster.create()
    await run(pods, async () => {
      await Promise.all(pods.map((pod) => pod.kill()))
      await Promise.all(pods.map((pod) => pod.moveTo(cluster.newIp())))
      await Promise.all(pods.map((pod) => pod.start()))
      for (const pod of pods)
        await until('it misses the others', async () => (await pod.call('CLUSTER', 'NODES')).split('fail').length > 3)
    })
  } finally {
    await cluster.close()
  }
}

async function moveLastSlot(source: Pod, target: Pod): Promise<void> {
  await target.call('CLUSTER', 'SETSLOT', '16383', 'IMPORTING', source.id)
  for (const pod of [target, source]) await pod.call('CLUSTER', 'SETSLOT', '16383', 'NODE', target.id)
}

async function refusalOf(pods: readonly Pod[]): Promise<string> {
  const [{ folder, address }] = pods
  const args = ['trib', 'fix', '--yes', '--journal-dir', folder, address, '--look-at', addresses(pods).join()]
  const { code, stdout, stderr } = await slotscope(args, { timeoutMs: 100_000 })
  expect(code).toBe(1)
  expect(await pods[0].call('CLUSTER', 'INFO')).toContain('cluster_stats_messages_received:0')
  return stdout + stderr
}

describe.skipIf(lacksNamespaces('pods that restart')).concurrent('after a reshard', { timeout: 240_000 }, () => {
  it('a replica that missed it gets no takeover, and is not joined after one', () =>
    withPods(async (pods, moveAll) => {
      const [target, , primary, replica] = pods
      await replica.kill()
      await moveLastSlot(primary, target)
      await primary.kill('dump.rdb')
      await moveAll()
      const remedies = (await diagnoseLive(addresses(pods))).flatMap(({ remedy }) => remedy)
      expect(remedies.flatMap(({ shell }) => shell).filter((line) => /^slotscope.*TAKEOVER/.test(line))).toEqual([])
      expect(await refusalOf(pods)).toContain(`restart ${primary.address} with a copy`)
      await replica.call('CLUSTER', 'FAILOVER', 'TAKEOVER')
      expect(await refusalOf(pods)).toContain('claim some of the same slots')
    }))

  it('a replica keeps the keys that the target of a move has lost', () =>
    withPods(async (pods, moveAll) => {
      const [target, , source, replica] = pods
      const slot = await source.call('CLUSTER', 'KEYSLOT', '{a}')
      await target.call('CLUSTER', 'SETSLOT', slot, 'IMPORTING', source.id)
      await source.call('CLUSTER', 'SETSLOT', slot, 'MIGRATING', target.id)
      await source.call('MIGRATE', target.ip, String(PORT), '{a}0', '0', '20000')
      await source.call('SAVE')
      await moveAll()
      expect(await refusalOf(pods)).toContain(`${replica.address} has 1 more keys than all primaries`)
    }))

  it('a primary from an old snapshot brings no keys back to an emptied shard', () =>
    withPods(async (pods, moveAll) => {
      const [, , primary, replica] = pods
      await primary.call('DEL', ...Array.from({ length: KEYS_PER_SHARD }, (_, n) => `{a}${n}`))
      await until('the replica is empty', async () => (await replica.call('DBSIZE')) === '0')
      await replica.call('SAVE')
      await moveAll()
      expect(await refusalOf(pods)).toContain('is empty, but has later writes')
    }))

  it('a primary without slots does not empty its replica', () =>
    withPods(async (pods, moveAll) => {
      const [, , primary, replica] = pods
      await Promise.all([replica.kill(), primary.kill('dump.rdb')])
      for (const { folder } of [primary, replica]) {
        const file = join(folder, 'nodes.conf')
        writeFileSync(file, readFileSync(file, 'utf8').replace(' 10922-16383', ''))
      }
      await moveAll()
      expect(await refusalOf(pods)).toContain(`has 0 keys, and ${replica.address} has ${KEYS_PER_SHARD}`)
    }))

  it('a former primary is not joined with its empty successor', () =>
    withPods(async (pods, moveAll) => {
      const [target, , former, successor] = pods
      await former.kill()
      await successor.call('CLUSTER', 'FAILOVER', 'TAKEOVER')
      await until('the takeover is known', async () =>
        (await target.view()).some(({ nodeId, slotRanges }) => nodeId === successor.id && slotRanges.length > 0),
      )
      await moveLastSlot(successor, target)
      await successor.kill('dump.rdb')
      await moveAll()
      expect(await refusalOf(pods)).toContain(
        `${former.address} (${KEYS_PER_SHARD} keys) and ${successor.address} (0 keys) claim`,
      )
    }))
})
