import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { keySizes } from '../../../../src-main/trib/mover/key-sizes.ts'
import { keysInSlots } from '../../../../src-main/trib/slot-keys.ts'
import { TribNode } from '../../../../src-main/trib/trib-node.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { slotscope } from '../../../tools/support/program.ts'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { variants } from '../../../tools/support/tier.ts'
import { until } from '../../../tools/support/until.ts'
import { itOn } from '../on-kinds.ts'
import type { TribCluster } from '../trib-cluster.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { expectSuccess, openSlots, slotRun, startMove, unfinished } from './move-lab.ts'

const KINDS = variants(['redis-6.2', 'redis-server', 'redis-8.8', 'valkey-9'], 'redis-server', 'valkey-9')
const itOnRedis = it.skipIf(isKindMissing('redis-server', 'slots with many keys'))
const numberAt = async (node: TestNode, field: string): Promise<number> =>
  Number(new RegExp(`${field}[:=](\\d+)`).exec(await node.text('info', 'all'))?.[1] ?? 0)
const reshard = (cluster: TribCluster, ranges: string, ...options: string[]) =>
  cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1], '--ranges', ranges, '--yes', ...options)

async function populate(node: TestNode, slots: readonly number[], keyCount: number, nameBytes: number): Promise<void> {
  for (const slot of slots) {
    const pairs = slotRun(0, keyCount).map((i) => [`{${tagOfSlot(slot)}}${i}`.padEnd(nameBytes, 'n'), 'value'])
    for (let at = 0; at < keyCount; at += 250) await node.call('mset', ...pairs.slice(at, at + 250).flat())
  }
}

/** A node evicts only at a command, so a client keeps sending some. */
async function leaveRoom(node: TestNode, freeBytes: number, policy = 'allkeys-lru'): Promise<void> {
  await node.call('config', 'set', 'maxmemory-policy', policy)
  await node.call('config', 'set', 'maxmemory', (await numberAt(node, 'used_memory')) + freeBytes)
  let isOver = false
  const asking = (async () => {
    while (!isOver) await node.call(...(policy === 'noeviction' ? ['set', `{${tagOfSlot(0)}}`, 1] : ['ping']))
  })()
  onTestFinished(() => ((isOver = true), asking))
}

itOn(KINDS, 'a source evicts nothing for the names of a slot, also in the check for big keys: %s', async (kind) => {
  const { cluster, source, target } = await threePrimaries(kind)
  await populate(source, [3300], 8000, 1000)
  // With this, the node has more data than one big key.
  await source.call('setrange', `{${tagOfSlot(0)}}`, 40_000_000, 'x')
  await leaveRoom(source, 2_500_000)
  expectSuccess(await reshard(cluster, '3300', '--migration', 'keys'))
  expect([await numberAt(source, 'evicted_keys'), await sizesOf(source, target)]).toEqual([0, [1, 8000]])
})

itOnRedis('nor for those of several slots that would each fit', async () => {
  const { cluster, source, target } = await threePrimaries('redis-server')
  await populate(source, slotRun(0, 16), 250, 1000)
  await leaveRoom(source, 1_500_000)
  expectSuccess(await reshard(cluster, '0-15'))
  expect([await numberAt(source, 'evicted_keys'), await sizesOf(source, target)]).toEqual([0, [0, 4000]])
})

itOnRedis('one scan finds a big key in the last of several slots that are too large to be listed', async () => {
  const { cluster, source, target } = await threePrimaries('redis-server')
  await populate(source, [1, 2], 110_000, 10)
  await source.call('setrange', `{${tagOfSlot(2)}}big`, 40_000_000, 'x')
  const { code, stderr } = await reshard(cluster, '1-2')
  expect([code, stderr, await openSlots([source, target])]).toEqual([1, expect.stringContaining('}big"'), []])
  // A page has 500 keys.
  expect(await numberAt(source, 'cmdstat_scan:calls')).toBeLessThan(480)
})

itOn(KINDS, 'the names of slots are complete, or as many as were asked for: %s', async (kind) => {
  const { source } = await threePrimaries(kind)
  await populate(source, [1, 2], 3000, 200)
  await populate(source, [3], 10, 200)
  await leaveRoom(source, 1_500_000)
  const node = await TribNode.connect({ host: '127.0.0.1', port: source.port }, {})
  onTestFinished(() => node.close())
  const names = await keysInSlots(node, [1, 2, 3, 4], [3000, 2000, 5000, 5000])
  expect([names.map(({ length }) => length), await numberAt(source, 'evicted_keys')]).toEqual([[3000, 2000, 10, 0], 0])
})

itOnRedis('without SCAN, only a node that evicts nothing lists a large slot', async () => {
  const { source } = await threePrimaries('redis-server')
  await populate(source, [1], 101_000, 10)
  await source.call('acl', 'setuser', 'default', '-scan')
  const node = await TribNode.connect({ host: '127.0.0.1', port: source.port }, {})
  onTestFinished(() => node.close())
  expect((await keysInSlots(node, [1], [200_000]))[0]).toHaveLength(101_000)
  await leaveRoom(source, 1_500_000)
  await expect(keysInSlots(node, [1], [200_000])).rejects.toThrow(/SCAN.*NOPERM/)
})

itOnRedis.each([
  ['may close connections', (source) => source.call('config', 'set', 'client-output-buffer-limit', 'normal 1mb 0 0')],
  ['may refuse writes', (source) => leaveRoom(source, 1_500_000, 'noeviction')],
  [
    'does not tell its room',
    async (source) => {
      await leaveRoom(source, 1_500_000)
      await source.call('acl', 'setuser', 'default', '-info', '-config')
    },
  ],
])('a node that %s lists few names at a time', async (_, limit) => {
  const { source } = await threePrimaries('redis-server')
  await populate(source, [1], 20_000, 1000)
  await limit(source)
  const node = await TribNode.connect({ host: '127.0.0.1', port: source.port }, {})
  onTestFinished(() => node.close())
  expect((await keysInSlots(node, [1], [20_000]))[0]).toHaveLength(20_000)
  expect(await source.call('cluster', 'countkeysinslot', 1)).toBe(20_000)
})

itOn(['redis-server', 'valkey-8'], 'a backup and a comparison of long names evict nothing: %s', async (kind) => {
  const { cluster, source } = await threePrimaries(kind)
  await populate(source, [1], 3000, 2000)
  await leaveRoom(source, 1_500_000)
  const folder = join(cluster.journalFolder, 'backup')
  expectSuccess(await cluster.trib('backup', cluster.address(0), folder))
  expectSuccess(
    await slotscope(['compare', cluster.address(0), folder], { env: { XDG_DATA_HOME: cluster.journalFolder } }),
  )
  expect(await numberAt(source, 'evicted_keys')).toBe(0)
})

itOn(['redis-server', 'valkey-8', 'valkey-9'], 'the size of a key includes its name once: %s', async (kind) => {
  const { source } = await threePrimaries(kind)
  const names = [10, 40, 50, 150, 200].map((nameBytes) => '{b}'.padEnd(nameBytes, 'n'))
  for (const name of names) await source.call('set', name, 'ten bytes!')
  const node = await TribNode.connect({ host: '127.0.0.1', port: source.port }, {})
  onTestFinished(() => node.close())
  const rests = (await keySizes(node, names)).map((size, i) => size - names[i].length)
  expect(rests.filter((restBytes) => restBytes < 5 || restBytes > 130)).toEqual([])
})

itOnRedis(
  'a rollback evicts nothing at a target that lacks room for the rest of a slot, although the move might',
  async () => {
    const { cluster, source, target } = await threePrimaries('redis-server')
    await populate(source, [1], 8000, 1000)
    await leaveRoom(target, 4_000_000)
    const move = await startMove(cluster, '1', '--throttle', '100', '--pipeline', '10', '--allow-eviction')
    await until('keys arrive', async () => (await sizesOf(target))[0] > 0)
    move.child.kill('SIGKILL')
    await move.ended
    expectSuccess(await cluster.trib('rollback', await unfinished(cluster), '--throttle', '1000000'))
    expect([await numberAt(target, 'evicted_keys'), await sizesOf(source, target)]).toEqual([0, [8000, 0]])
  },
)
