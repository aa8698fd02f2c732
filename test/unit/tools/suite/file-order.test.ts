import { expect, it } from 'vitest'
import { inMixedOrder, partOf } from '../../../tools/suite/file-order.ts'

const pathOf = (name: string): string => `/home/test/slotscope/test/${name}.test.ts`

it('begins with the long files, and spreads each folder over the run', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((name) => `integration/trib/${name}`)
  const names = [a!, b!, c!, 'integration/trib/long', 'e2e/home/page', 'e2e/keys/page', 'e2e/longest']
  expect(inMixedOrder(names.map(pathOf), ['e2e/longest', 'trib/long'])).toEqual(
    ['e2e/longest', a!, 'e2e/home/page', 'integration/trib/long', b!, 'e2e/keys/page', c!].map(pathOf),
  )
})

it('puts each file in one part, and shares the long ones out', () => {
  const paths = ['e2e/a', 'e2e/b', 'e2e/c', 'e2e/long', 'e2e/m', 'e2e/slow'].map(pathOf)
  expect([1, 2].map((part) => partOf(paths.toReversed(), ['e2e/slow', 'e2e/long'], part, 2))).toEqual([
    ['e2e/a', 'e2e/c', 'e2e/slow'].map(pathOf),
    ['e2e/b', 'e2e/m', 'e2e/long'].map(pathOf),
  ])
})
