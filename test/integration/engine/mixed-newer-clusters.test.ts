import { afterEach, describe, expect, it } from 'vitest'
import { slotscope } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode, untilClusterOk } from '../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { foundCluster } from '../trib/found-cluster.ts'
import { ALONE, ask, untilInSync } from './mixed-pairs.ts'

describe.skipIf(isKindMissing('valkey-9', 'an embedded replica in its cluster'))(
  'an embedded replica in a cluster of Valkey 9.1',
  () => {
    let nodes: TestNode[] = []
    afterEach(() => stopNodes(nodes))

    it('follows its primary while that gets slots, whole or key by key, and takes its place', async () => {
      const settings = ['--cluster-enabled', 'yes', '--cluster-node-timeout', '2000', ...ALONE]
      nodes = [...(await startNodes('valkey-9', 3, settings)), ...(await startNodes('slotscope', 1, settings))]
      const [source, target, , replica] = nodes as [TestNode, TestNode, TestNode, TestNode]
      const created = await slotscope([
        'trib',
        'create',
        '--yes',
        ...nodes.slice(0, 3).map((node) => `127.0.0.1:${node.port}`),
      ])
      expect(created.stderr).toBe('')
      await untilClusterOk(nodes.slice(0, 3))
      const targetId = await target.text('cluster', 'myid')
      await replica.call('cluster', 'meet', '127.0.0.1', target.port)
      await until('the replica may follow', async () => (await replica.call('cluster', 'replicate', targetId)) === 'OK')
      await untilInSync(target, replica)
      const syncs = async (): Promise<string | undefined> =>
        /^sync_full:(\d+)/m.exec(await target.text('info', 'stats'))?.[1]
      const before = await syncs()

      const keys = await keysServedBy(source, 40)
      for (const key of keys) await source.call('hsetex', key, 'ex', 10_000, 'fields', 1, 'a', key)
      const slots = await Promise.all(keys.map((key) => source.call('cluster', 'keyslot', key)))
      await source.call('cluster', 'migrateslots', 'slotsrange', String(slots[0]), String(slots[0]), 'node', targetId)
      await until('the slot has moved', async () => (await target.call('exists', keys[0]!).catch(() => 0)) === 1)
      const moved = await slotscope([
        'trib',
        'reshard',
        `127.0.0.1:${source.port}`,
        '--from',
        await source.text('cluster', 'myid'),
        '--to',
        targetId,
        '--slots',
        '5',
        '--migration',
        'keys',
        '--yes',
      ])
      expect(moved.code).toBe(0)
      await target.call('cluster', 'flushslot', String(slots[1]))
      await untilInSync(target, replica)
      expect(replica.process.output()).not.toContain('cannot be followed')
      expect(await syncs()).toBe(before)
      await replica.call('readonly')
      expect(await replica.call('hget', keys[0]!, 'a')).toBe(keys[0])
      expect(await replica.call('dbsize')).toBe(await target.call('dbsize'))

      await target.crash()
      await until('the replica takes over', async () => (await replica.text('role')).startsWith('master'), 20_000)
      expect(await replica.call('hget', keys[0]!, 'a')).toBe(keys[0])
    }, 120_000)
  },
)

describe.skipIf(isKindMissing('redis-8', 'an embedded replica in its cluster'))(
  'an embedded replica in a cluster of Redis 8.0',
  () => {
    let nodes: TestNode[] = []
    afterEach(() => stopNodes(nodes))

    it('does not take the place of a primary that holds a vector set, which it has no type for', async () => {
      const settings = [
        '--cluster-enabled',
        'yes',
        '--cluster-node-timeout',
        '1000',
        '--cluster-replica-validity-factor',
        '0',
        ...ALONE,
      ]
      nodes = [...(await startNodes('redis-8', 3, settings)), ...(await startNodes('slotscope', 1, settings))]
      const [primary, , , replica] = nodes as [TestNode, TestNode, TestNode, TestNode]
      const created = await slotscope([
        'trib',
        'create',
        '--yes',
        ...nodes.slice(0, 3).map((node) => `127.0.0.1:${node.port}`),
      ])
      expect(created.stderr).toBe('')
      await untilClusterOk(nodes.slice(0, 3))
      const [vectors, plain] = (await keysServedBy(primary, 2)) as [string, string]
      await primary.call('vadd', vectors, 'values', 2, 1, 2, 'element')
      await primary.call('set', plain, 'value')
      await replica.call('cluster', 'meet', '127.0.0.1', primary.port)
      const primaryId = await primary.text('cluster', 'myid')
      await until(
        'the replica may follow',
        async () => (await replica.call('cluster', 'replicate', primaryId)) === 'OK',
      )
      await until('it says what it lacks', () => replica.process.output().includes(`the first: ${vectors}`))
      await expect(replica.call('cluster', 'failover', 'takeover')).rejects.toThrow('lacks data of its master')
      await primary.crash()
      await until('the others have given the primary up', async () =>
        (await nodes[1]!.text('cluster', 'info')).includes('cluster_state:fail'),
      )
      await until(
        'it says why it does nothing',
        () => replica.process.output().includes('Currently unable to failover: This replica lacks data'),
        20_000,
      )
      expect(await replica.text('role')).toMatch(/^slave/)
    }, 60_000)
  },
)

describe.each(['redis-8.6', 'redis-8.8'] as const)('embedded replicas in a cluster of %s', (kind) => {
  let nodes: TestNode[] = []
  afterEach(() => stopNodes(nodes))

  it.skipIf(isKindMissing(kind, 'embedded replicas in its cluster'))(
    'follow an atomic migration on both sides',
    async () => {
      const settings = ['--cluster-enabled', 'yes', ...ALONE]
      nodes = [...(await startNodes(kind, 3, settings)), ...(await startNodes('slotscope', 2, settings))]
      await foundCluster(nodes.slice(0, 3), 0)
      const [source, target] = nodes as [TestNode, TestNode]
      const pairs = [source, target].map((primary, at) => [primary, nodes[3 + at]!] as const)
      for (const [primary, replica] of pairs) {
        const primaryId = await primary.text('cluster', 'myid')
        await replica.call('cluster', 'meet', '127.0.0.1', primary.port)
        await until('it may follow', async () => (await replica.call('cluster', 'replicate', primaryId)) === 'OK')
        await untilInSync(primary, replica)
        await until('it gets the stream', async () => (await primary.call('wait', 1, 100)) === 1)
      }
      for (const line of [
        'SET f 1',
        'SET {b}s 1 EX 900',
        'HSETEX {b}h EX 900 FIELDS 1 a 1',
        'XADD {b}x 1-1 a b',
        'SADD {b}t a',
      ])
        await ask(source, line)
      await ask(source, 'WAIT 1 10000')
      await ask(target, 'CLUSTER MIGRATION IMPORT 3300 3300 10 20')
      await until(
        'the keys have moved',
        async () => (await nodes[3]!.call('dbsize')) === 1 && (await nodes[4]!.call('dbsize')) === 4,
        20_000,
      )
      for (const [primary, replica] of pairs) {
        await untilInSync(primary, replica)
        expect(replica.process.output()).not.toContain('cannot be followed')
        expect(await primary.text('info', 'stats')).toContain('sync_full:1\r')
      }
    },
    90_000,
  )
})

async function keysServedBy(node: TestNode, count: number): Promise<string[]> {
  const keys: string[] = []
  for (let at = 0; keys.length < count; at++) {
    const key = `key:${at}`
    if (
      await node.call('exists', key).then(
        () => true,
        () => false,
      )
    )
      keys.push(key)
  }
  return keys
}
