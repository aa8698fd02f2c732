import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { compareNaturally } from '../../../src-main/keys/browse/natural-order.ts'

it('counts digits as numbers, of any length', () => {
  const sorted = [
    '',
    '!',
    '0',
    '007',
    '7',
    '10',
    '99999999999999999998',
    '99999999999999999999',
    'a',
    'a-',
    'a2',
    'a2b',
    'a10',
    'a:',
  ]
  expect(sorted.toReversed().sort(compareNaturally)).toEqual(sorted)
})

it('is a total order', async () => {
  const name = fc.array(fc.constantFrom('0', '0', '1', '9', '-', 'a'), { maxLength: 5 }).map((parts) => parts.join(''))
  await fc.assert(
    fc.property(fc.uniqueArray(name, { minLength: 20, maxLength: 40 }), (names) => {
      const sorted = names.toSorted(compareNaturally)
      return sorted.every((one, at) =>
        sorted.every((other, to) => Math.sign(compareNaturally(one, other)) === Math.sign(at - to)),
      )
    }),
  )
})
