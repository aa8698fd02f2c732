import { expect, it } from 'vitest'
import { inMixedOrder } from '../../../tools/suite/file-order.ts'

const pathOf = (name: string): string => `/home/test/slotscope/test/${name}.test.ts`

it('begins with the long files, and spreads each folder over the run', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((name) => `integration/trib/${name}`)
  const names = [a!, b!, c!, 'integration/trib/long', 'e2e/home/page', 'e2e/keys/page', 'e2e/longest']
  expect(inMixedOrder(names.map(pathOf), ['e2e/longest', 'trib/long'])).toEqual(
    ['e2e/longest', a!, 'e2e/home/page', 'integration/trib/long', b!, 'e2e/keys/page', c!].map(pathOf),
  )
})
