import { expect, it } from 'vitest'
import { positionsOf, type KeySpec } from '../../../src-main/client/commands/key-spec.ts'

const range = (lastKey: number, step = 1, limit = 0): KeySpec['find'] => ({ type: 'range', lastKey, step, limit })
const counted: KeySpec['find'] = { type: 'keynum', keyNumIndex: 0, firstKey: 1, step: 1 }

it.each<[string, KeySpec['find'], readonly number[]]>([
  ['blpop a b 0', range(-2), [1, 2]],
  ['rename a', range(1), [1]],
  ['rename a b c', range(1), [1, 2]],
  ['rename a b c d', range(1, 1, 2), [1, 2]],
  ['msetex a 1 b 2 x y', range(-3, 2, 2), [1, 3]],
  ['streams a b 0 0', range(-1, 1, 2), [1, 2]],
  ['get', range(0), []],
  ['get', range(-1), []],
  ['zunion', counted, []],
  ['zunion 1 a b', counted, [2]],
])('the keys of "%s" are as far as its range goes', (line, find, positions) => {
  expect(
    positionsOf({ begin: { type: 'index', index: 1 }, find, incomplete: false, notKey: false }, line.split(' ')),
  ).toEqual(positions)
})

it('a command without its keyword has no keys there', () => {
  for (const find of [range(0), range(-1, 1, 2), counted])
    expect(
      positionsOf(
        { begin: { type: 'keyword', keyword: 'store', startFrom: 1 }, find, incomplete: false, notKey: false },
        ['sort', 'a', '1'],
      ),
    ).toEqual([])
})
