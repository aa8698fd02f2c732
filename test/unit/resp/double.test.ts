import { describe, expect, it } from 'vitest'
import { formatDouble } from '../../../src-main/resp/double.ts'

describe('a double in a reply', () => {
  it.each([
    [0, '0'],
    [-0, '-0'],
    [3, '3'],
    [-1.5, '-1.5'],
    [0.1, '0.1'],
    [19.99, '19.99'],
    [100000000000000000000, '1e+20'],
    [123456789012345680, '123456789012345680'],
    [1e16, '10000000000000000'],
    [1e-4, '0.0001'],
    [1e-7, '1e-7'],
    [1e308, '1e+308'],
    [5e-324, '5e-324'],
    [Infinity, 'inf'],
    [-Infinity, '-inf'],
    [Number.NaN, 'nan'],
  ])('%d is printed as %s', (value, text) => expect(formatDouble(value)).toBe(text))

  it('reads back as the same double, at every power of two and beside it', () => {
    for (let exponent = -1074; exponent < 1024; exponent++)
      for (const value of [2 ** exponent, 2 ** exponent * (1 + Number.EPSILON)])
        expect(Number(formatDouble(value))).toBe(value)
  })
})
