import { expect, it } from 'vitest'
import { strayKeyFindings } from '../../../src-main/trib/findings.ts'
import { factsOf } from './plan/fix/slot-words.ts'

it.each<[string, string[], string[]]>([
  [
    'at two nodes that do not serve them',
    ['a owns it', 'b, 1 keys', 'c, 2 keys', 'd'],
    [
      'A',
      'B does not serve it, but has 1 key(s) of it, which no client finds there',
      'C does not serve it, but has 2 key(s) of it, which no client finds there',
    ],
  ],
  [
    'at two nodes, and nobody serves them',
    ['a, 1 keys', 'b, 2 keys'],
    [
      'A does not serve it, but has 1 key(s) of it, which no client finds there',
      'B does not serve it, but has 2 key(s) of it, which no client finds there',
    ],
  ],
])('keys that clients cannot find are told: %s', (_, says, details) => {
  expect(strayKeyFindings(new Map([[5, factsOf(...says)]]))).toEqual([
    { code: 'MULTIPLE_OWNERS', level: 'warning', sentence: `Slot 5 has ${details.length} owners:`, details },
  ])
})

it.each<[string, string[]]>([
  ['are at their owner', ['a owns it, 3 keys', 'b']],
  ['are moving, and clients are sent after them', ['a owns it, 1 keys, to b', 'b, 2 keys, from a']],
  ['are moving from one of two owners', ['a owns it, to c', 'b owns it', 'c, 1 keys']],
  ['are at two owners: that is told without looking for keys', ['a owns it, 1 keys', 'b owns it, 1 keys']],
  ['are at one node, and nobody serves them: that is told as a slot without an owner', ['a, 1 keys', 'b']],
])('keys are no strays that %s', (_, says) => {
  expect(strayKeyFindings(new Map([[5, factsOf(...says)]]))).toEqual([])
})
