import { expect, it } from 'vitest'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { bytesFromText } from '../../../src-main/shared/text.ts'
import { bytesFromExact } from '../../../src-main/shared/quoting/exact-text.ts'
import { joinedTallies } from '../../../src-main/keys/sizes/joined-tallies.ts'
import { ShardTally } from '../../../src-main/keys/sizes/shard-tally.ts'

type Keys = Iterable<readonly [key: string, sizeBytes: number]>

function shardOf(letter: string, keys: Keys, { separator = ':', depth = 1 } = {}) {
  const tally = new ShardTally({ separator, depth, mostNames: 200 })
  for (const [key, sizeBytes] of keys)
    tally.add({ key, type: 'string', sizeBytes, length: sizeBytes, frequency: undefined })
  return { tally, node: { nodeId: letter, host: 'h', port: 1, role: 'primary', shard: letter, colorIndex: 0 } as const }
}

const join = (...shards: ReturnType<typeof shardOf>[]) => joinedTallies(shards, { pattern: '' }, true)

it('adds up prefixes over shards, and lists a key once although it was found twice', () => {
  const { prefixes, biggest } = join(
    shardOf('A', [
      ['a:1', 10],
      ['b:1', 5],
      ['plain', 1],
    ]),
    shardOf('B', [
      ['a:2', 30],
      ['a:1', 10],
    ]),
  )
  expect(prefixes.map(({ name, sizesBytes, isExact }) => [name, sizesBytes, isExact])).toEqual([
    ['a:', [10, 40], true],
    ['b:', [5, 0], true],
    [undefined, [1, 0], true],
  ])
  expect(biggest.map(({ name }) => name)).toEqual(['a:2', 'a:1', 'b:1', 'plain'])
})

it('splits at a longer separator, as deep as a name goes, and escapes wildcards in the filter', () => {
  const { prefixes } = join(
    shardOf(
      'A',
      [
        ['a::b::c::d', 3],
        ['a::z', 2],
        ['[*]\\?\xff::x', 1],
      ],
      { separator: '::', depth: 2 },
    ),
  )
  expect(prefixes.map(({ filter }) => bytesFromExact(filter!.pattern))).toEqual([
    'a::b::*',
    'a::*',
    '\\[\\*\\]\\\\\\?\xff::*',
  ])
})

it('stays small with 100,000 prefixes, finds the heavy ones, and never claims too much', () => {
  function* keys(): Keys {
    for (let at = 0; at < 100_000; at++) {
      yield [`p${at}:{t${at}}`, 50]
      if (at % 20 === 0) yield [`often:${at}`, 10]
      if (at === 60_000) yield ['late:1', 1_000_000]
    }
  }
  const shard = shardOf('A', keys())
  expect(Math.max(shard.tally.prefixes.names.size, shard.tally.tags.names.size)).toBeLessThanOrEqual(200)
  expect(join(shard).prefixes.slice(0, 2)).toMatchObject([
    { name: 'late:', sizeBytes: 1_000_000, isExact: false },
    { name: 'often:', keyCount: 5000, isExact: true },
  ])
  expect(join(shard, shardOf('B', [['other:1', 9_000_000]])).prefixes[0]).toMatchObject({
    name: 'other:',
    isExact: false,
  })
})

it('names the hash tag that fills a slot, and none for a single big key', () => {
  const { slotsByKeys, slotsBySize } = join(
    shardOf('A', [
      ['{u}1', 1],
      ['{u}2', 1],
      ['u', 1],
      ['{big}', 99],
    ]),
  )
  expect(slotsByKeys[0]).toMatchObject({ slot: keySlot('u'), keyCount: 3, tag: { name: '{u}', keyCount: 2 } })
  expect(slotsBySize[0]).toMatchObject({ slot: keySlot('big'), sizeBytes: 99, tag: undefined })
})

it('cuts a long name between two characters, and keeps its slot', () => {
  const key = bytesFromText('键'.repeat(1000))
  expect(join(shardOf('A', [[key, 1]])).biggest).toMatchObject([
    { name: '键'.repeat(341), isCut: true, slot: keySlot(key) },
  ])
})
