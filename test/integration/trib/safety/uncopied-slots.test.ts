import { expect, it } from 'vitest'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { sizesOf, threePrimaries } from './filled-cluster.ts'
import { expectSuccess, fillSlots, openSlots, slotRun, startMove } from './move-lab.ts'

it.skipIf(isKindMissing('redis-server', 'a source with little room')).each([
  { what: 'one large slot', slots: [3300], keyCount: 400 },
  { what: 'many slots of 4 MB', slots: slotRun(3300, 20), keyCount: 39 },
])('a source with little room evicts nothing for $what', async ({ slots, keyCount }) => {
  const { cluster, source, target } = await threePrimaries('redis-server', 0, ['--cluster-node-timeout', '15000'])
  await fillSlots(source, slots, keyCount)
  for (const key of (await source.call('keys', '*')) as string[]) await source.call('set', key, 'x'.repeat(100_000))
  const usedBytes = Number(/used_memory:(\d+)/.exec(await source.text('info', 'memory'))[1])
  await source.call('config', 'set', 'maxmemory', Math.round(1.1 * usedBytes), 'maxmemory-policy', 'allkeys-lru')
  const ranges = slots.join()
  expectSuccess(
    await cluster.trib(
      'reshard',
      cluster.address(0),
      '--to',
      cluster.ids[1],
      '--ranges',
      ranges,
      '--yes',
      '--allow-eviction',
    ),
  )
  expect(await sizesOf(source, target)).toEqual([0, slots.length * keyCount])
})

it.skipIf(isKindMissing('redis-server', 'few large values'))(
  'few large values on a small node are not read at once',
  async () => {
    const { cluster, source, target } = await threePrimaries('redis-server', 0, ['--cluster-node-timeout', '15000'])
    for (const i of slotRun(0, 400)) await source.call('setrange', `{b}${i}`, 100_000, 'x')
    await source.call('config', 'set', 'client-output-buffer-limit', 'normal 16mb 0 0')
    expectSuccess(
      await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1], '--ranges', '3300', '--yes'),
    )
    expect(await sizesOf(source, target)).toEqual([0, 400])
  },
)

it.skipIf(isKindMissing('redis-server', 'a user without DEL'))(
  'a user without DEL moves slots, and leaves no copies',
  async () => {
    const { cluster, source, target } = await threePrimaries('redis-server')
    await fillSlots(source, slotRun(0, 10), 100)
    for (const node of cluster.nodes) await node.call('acl', 'setuser', 'default', '-del', '-unlink')
    expectSuccess(await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1], '--ranges', '0-9', '--yes'))
    expect(await sizesOf(source, target)).toEqual([0, 1000])
  },
)

it.skipIf(isKindMissing('redis-server', 'a throttle')).each([[[]], [['--pipeline', '1000']]])(
  'a slot with more keys than the throttle allows in a second does not go at once (%j)',
  async (options) => {
    const { cluster, source, target } = await threePrimaries('redis-server')
    await fillSlots(source, [0], 400)
    await source.call('config', 'set', 'slowlog-log-slower-than', 0, 'slowlog-max-len', 10_000)
    expectSuccess(await (await startMove(cluster, '0', '--throttle', '200', ...options)).ended)
    const commands = (await source.call('slowlog', 'get', -1)).map((entry) => entry[3])
    const keyCounts = commands.filter(([name]) => name === 'MIGRATE').map(keyCountOf)
    expect([Math.max(...keyCounts), await sizesOf(target)]).toEqual([
      expect.toSatisfy((most) => most > 1 && most <= 200),
      [400],
    ])
  },
)

it.skipIf(isKindMissing('redis-server', 'min-replicas-to-write'))(
  'no slot is opened while its source refuses writes',
  async () => {
    const { cluster, source, target } = await threePrimaries('redis-server')
    await fillSlots(source, [0], 100)
    await source.call('config', 'set', 'min-replicas-to-write', 1)
    const { child, ended } = await startMove(cluster, '0')
    let said = ''
    child.stdout.on('data', (text) => (said += text))
    await until('it says why it waits', async () => said.includes('min-replicas-to-write'), 30_000)
    expect(await openSlots(cluster.nodes)).toEqual([])
    await source.call('config', 'set', 'min-replicas-to-write', 0)
    expectSuccess(await ended)
    expect(await sizesOf(source, target)).toEqual([0, 100])
  },
)

/** The slow log ends a long command with the number of arguments that it leaves out. */
function keyCountOf(words: string[]): number {
  const more = /^\.\.\. \((\d+) more/.exec(words.at(-1))
  return words.length - words.indexOf('KEYS') - 1 + (more === null ? 0 : Number(more[1]) - 1)
}

it
  .skipIf(isKindMissing('redis-server', 'limits on requests'))
  .each(['proto-max-bulk-len', 'client-query-buffer-limit'])(
  'a string that fits the target’s %s only when it is compressed moves',
  async (setting) => {
    const { cluster, source, target } = await threePrimaries('redis-server')
    await fillSlots(source, [3300], 100)
    await source.call('setrange', '{b}bits', 2_000_000, 'x')
    await target.call('config', 'set', setting, '1mb')
    expectSuccess(
      await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1], '--ranges', '3300', '--yes'),
    )
    expect(await sizesOf(source, target)).toEqual([0, 101])
  },
)
