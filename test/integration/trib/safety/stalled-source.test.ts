import { describe, expect, it } from 'vitest'
import type { TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { sizesOf, slotsAt, threePrimaries } from './filled-cluster.ts'
import { expectSuccess, fillSlots, joinAsReplica, startMove } from './move-lab.ts'

const DROP_ALL_PACKETS = -2

describe.skipIf(isKindMissing('valkey-9', 'a source that is replaced'))(
  'a source that has not heard of its successor',
  () => {
    it.each(['before', 'during'])(
      'does not make the target take a slot in which clients have written since, if that joined %s the move',
      async (when) => {
        const { cluster, source, target } = await threePrimaries('valkey-9', 1, ['--cluster-node-timeout', '15000'])
        const replica = cluster.nodes[3]!
        if (when === 'before') await joinAsReplica(cluster, 3, 0)
        await fillSlots(source, [3300], 2000)
        const move = await startMove(
          cluster,
          '3300',
          '--migration',
          'keys',
          '--throttle',
          when === 'before' ? '700' : '150',
        )
        await until('keys arrive', async () => (await sizesOf(target))[0]! > 0, 30_000)
        if (when === 'during') await joinAsReplica(cluster, 3, 0)
        await source.call('debug', 'drop-cluster-packet-filter', DROP_ALL_PACKETS)
        await replica.call('cluster', 'failover', 'takeover')
        await replica.call('cluster', 'setslot', 3300, 'stable')
        await until('the successor takes writes', () => replica.call('set', '{b}later', 'value'))
        const { code, stderr } = await move.ended
        expect([code, stderr, await replica.call('get', '{b}later')]).toEqual([
          1,
          expect.stringContaining('while it sent keys'),
          'value',
        ])
      },
    )
  },
)

describe.skipIf(isKindMissing('redis-7.4', 'many middling keys'))(
  'keys that together would stop their node for long',
  () => {
    /** 60 MB, where a node timeout of 3 s allows 37.5 MB. */
    const NAMES = Array.from({ length: 60 }, (_, i) => `{b}${i}`)
    const callsOf = async (node: TestNode, command: string): Promise<number> =>
      Number(new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(await node.text('info', 'commandstats'))![1])

    it('go in several commands', async () => {
      const { cluster, source, target } = await threePrimaries('redis-7.4')
      for (const name of NAMES) await source.call('setrange', name, 1_000_000, 'x')
      expectSuccess(
        await cluster.trib('reshard', cluster.address(0), '--to', cluster.ids[1]!, '--ranges', '3300', '--yes'),
      )
      // The first one takes a single key.
      expect(await callsOf(source, 'migrate')).toBeGreaterThan(2)
      expect(await sizesOf(source, target)).toEqual([0, NAMES.length])
    })
  },
)

it.skipIf(isKindMissing('valkey-9.0', 'many ranges'))('Valkey 9.0 gets eight ranges of slots at a time', async () => {
  const { cluster, source, target } = await threePrimaries('valkey-9.0')
  const slots = Array.from({ length: 30 }, (_, i) => 1000 + 7 * i)
  await fillSlots(source, slots, 5)
  expectSuccess(
    await cluster.trib(
      'reshard',
      cluster.address(0),
      '--to',
      cluster.ids[1]!,
      '--ranges',
      slots.join(),
      '--yes',
      '--migration',
      'atomic',
    ),
  )
  const jobs = (await source.call('cluster', 'getslotmigrations')) as string[][]
  const rangeCounts = jobs.map((fields) => fields[fields.indexOf('slot_ranges') + 1]!.split(' ').length)
  expect([rangeCounts.sort(), await sizesOf(source, target), (await slotsAt(target)).split(' ').length]).toEqual([
    [6, 8, 8, 8],
    [0, 150],
    31,
  ])
})
