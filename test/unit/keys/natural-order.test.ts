import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { inNaturalOrder, nameOfSortKey, naturalSortKey } from '../../../src-main/keys/browse/natural-order.ts'

const LENGTHS = [21, 48, 254, 255, 256, 510, 511]

it('counts digits as numbers, of any length', () => {
  const sorted = [
    ...['', '!', '0', '0a'],
    ...LENGTHS.toReversed().map((length) => `${'0'.repeat(length)}7`),
    ...['007', '007z', '7', '7a', '10', '99999999999999999998', '99999999999999999999'],
    ...LENGTHS.flatMap((length) => ['1'.repeat(length), '9'.repeat(length)]),
    ...['a', 'a-', 'a2', 'a2\0', 'a2b', 'a2\xff', 'a10', 'a:'],
  ]
  expect(inNaturalOrder(sorted.toReversed())).toEqual(sorted)
})

it('gives each name back from its sort key, which is bytes too', async () => {
  const part = fc.constantFrom('0', '0'.repeat(255), '1', '9'.repeat(48), '9'.repeat(255), '\0', '\xff', 'a')
  await fc.assert(
    fc.property(fc.array(part), (parts) => {
      const key = naturalSortKey(parts.join(''))
      expect(nameOfSortKey(Buffer.from(key, 'latin1').toString('latin1'))).toBe(parts.join(''))
    }),
  )
})
