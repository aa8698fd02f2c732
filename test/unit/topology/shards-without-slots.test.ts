import { expect, it } from 'vitest'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { ShardLetters } from '../../../src-main/topology/shard-letters.ts'

const id = (letter: string): string => letter.repeat(40)
const primary = (letter: string, port: number, slots: string): string =>
  `${id(letter)} h:${port}@1 master - 0 0 1 connected ${slots}`
const shardsOf = (...lines: string[]): unknown[] =>
  new ShardLetters()
    .shardsOf(parseClusterNodes(lines.join('\n')))
    .map(({ letter, primaryId, slotRanges, replicaIds }) => [
      letter,
      primaryId[0],
      slotRanges,
      replicaIds.map(([first]) => first),
    ])

it('shards are in the order of their lowest slot; those without slots come last, by port and then by id', () => {
  expect(
    shardsOf(
      primary('f', 7002, ''),
      primary('d', 7001, ''),
      primary('e', 7001, ''),
      primary('a', 7009, '9000-16383 5'),
      primary('b', 7008, '100 6-99'),
    ),
  ).toEqual([
    [
      'A',
      'a',
      [
        [5, 5],
        [9000, 16_383],
      ],
      [],
    ],
    [
      'B',
      'b',
      [
        [6, 99],
        [100, 100],
      ],
      [],
    ],
    ['C', 'd', [], []],
    ['D', 'e', [], []],
    ['E', 'f', [], []],
  ])
  expect(shardsOf(primary('e', 7001, ''), primary('d', 7001, ''))).toEqual([
    ['A', 'd', [], []],
    ['B', 'e', [], []],
  ])
})

it('replicas are in the order of their ids', () => {
  const replica = (letter: string): string => `${id(letter)} h:1@1 slave ${id('a')} 0 0 1 connected`
  expect(shardsOf(replica('c'), replica('b'), primary('a', 1, '0-16383'))).toEqual([
    ['A', 'a', [[0, 16_383]], ['b', 'c']],
  ])
})
