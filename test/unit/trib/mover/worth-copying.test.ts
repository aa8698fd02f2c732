import { expect, it } from 'vitest'
import { worthCopying } from '../../../../src-main/trib/mover/worth-copying.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { ModelCluster } from './model/model-cluster.ts'

/** How many keys a slot is said to have, and the sizes of those that can be sampled. */
type Slot = readonly [keyCount: number, ...sizes: number[]]

async function judge(...shapes: readonly Slot[]): Promise<{ copied: number[]; sampledCount: number }> {
  const cluster = ModelCluster.start([...shapes.keys()])
  const { source } = cluster
  shapes.forEach(([, ...sizes], slot) =>
    sizes.forEach((size, i) => source.databases.get(0)!.set(`{${tagOfSlot(slot)}}:${i}`, 'x'.repeat(size))),
  )
  const worth = await worthCopying(
    await cluster.node(source),
    shapes.map(([keyCount], slot) => ({ slot, keyCount })),
  )
  return {
    copied: worth.map(({ slot }) => slot),
    sampledCount: source.heard.filter((command) => command.startsWith('MEMORY')).length,
  }
}

it.each<[string, Slot[], number[]]>([
  [
    'few keys, however large',
    [
      [1000, 9000],
      [999, 9000],
    ],
    [0, 1],
  ],
  [
    'many large values',
    [
      [1000, 601],
      [1000, 601],
    ],
    [],
  ],
  [
    'many small values',
    [
      [1000, 600],
      [1000, 600],
    ],
    [0, 1],
  ],
  ['no more large values than small ones', [[5000, 50, 90_000]], [0]],
  [
    'crowded slots up to 4 MB',
    [
      [20_000, 100, 300],
      [20_000, 100, 301],
    ],
    [0],
  ],
  [
    'crowded slots up to 25,000 keys',
    [
      [25_000, 50],
      [25_001, 50],
    ],
    [0],
  ],
  [
    'a server that tells no sizes',
    [
      [5000, 0],
      [5001, 0],
    ],
    [0],
  ],
  ['a crowded slot that has been emptied', [[5001]], []],
  [
    'a crowded slot among slots of large values',
    [
      [3000, 900],
      [6000, 50, 50],
    ],
    [1],
  ],
])('which slots are copied: %s', async (_, slots, copied) => {
  expect((await judge(...slots)).copied).toEqual(copied)
})

it.each([
  [1, 50],
  [4, 50],
  [50, 3],
])('the sample of %i slots is 32 keys', async (slotCount, length) => {
  const slot: Slot = [2000, ...Array.from({ length }, () => 10)]
  expect((await judge(...Array.from({ length: slotCount }, () => slot))).sampledCount).toBe(32)
})
