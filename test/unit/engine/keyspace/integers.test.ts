import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { fitsInt64, integerFromText, isIntegerText } from '../../../../src-main/engine/keyspace/integer-text.ts'
import {
  addInt64,
  addUint64,
  subtractInt64,
  toWide,
  UINT64_MAX,
  uint64FromText,
} from '../../../../src-main/engine/keyspace/wide-integer.ts'

const SAFE = BigInt(Number.MAX_SAFE_INTEGER)
const around = (middle: bigint): fc.Arbitrary<bigint> => fc.bigInt({ min: middle - 3n, max: middle + 3n })
const int64 = fc.oneof(
  fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
  around(0n),
  around(SAFE),
  around(-SAFE),
  around(2n ** 63n - 4n),
  around(-(2n ** 63n) + 3n),
)
const uint64 = fc.oneof(
  fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
  around(3n),
  around(SAFE),
  around(2n ** 63n),
  around(2n ** 64n - 4n),
)

describe('a text that Redis takes for an integer', () => {
  it('is the one decimal form of 64 bits, whichever number it is', async () => {
    await fc.assert(
      fc.property(int64, (value) => {
        expect(integerFromText(String(value))).toBe(value >= -SAFE && value <= SAFE ? Number(value) : value)
      }),
      { numRuns: 500 },
    )
  })

  it.each([
    ['0', 0],
    ['9', 9],
    ['-1', -1],
    ['-9', -9],
    ['999999999999999', 999_999_999_999_999],
    ['-1000000000000000', -1_000_000_000_000_000],
    ['9007199254740991', 9_007_199_254_740_991],
    ['9007199254740992', 9_007_199_254_740_992n],
    ['9223372036854775807', 2n ** 63n - 1n],
    ['-9223372036854775808', -(2n ** 63n)],
  ])('%s is one', (text, value) => {
    expect([integerFromText(text), isIntegerText(text)]).toEqual([value, true])
  })

  it.each([
    '',
    '-',
    '-0',
    '00',
    '01',
    '-01',
    '+1',
    ' 1',
    '1 ',
    '1.0',
    '1e3',
    '1/',
    '1:',
    'a',
    '--1',
    '1-',
    '9223372036854775808',
    '-9223372036854775809',
    '123456789012345678901',
    '\xa01',
  ])('%j is none', (text) => {
    expect([integerFromText(text), isIntegerText(text)]).toEqual([undefined, false])
  })

  it.each([
    [2n ** 63n - 1n, true],
    [2n ** 63n, false],
    [-(2n ** 63n), true],
    [-(2n ** 63n) - 1n, false],
  ])('%i fits into 64 bits with a sign: %s', (value, fits) => {
    expect(fitsInt64(value)).toBe(fits)
  })
})

describe('integers of 64 bits', () => {
  it('are numbers wherever a double is exact, so that equal ones are the same', () => {
    expect([toWide(SAFE), toWide(SAFE + 1n), toWide(-SAFE), toWide(-SAFE - 1n), UINT64_MAX]).toEqual([
      Number(SAFE),
      SAFE + 1n,
      -Number(SAFE),
      -SAFE - 1n,
      18_446_744_073_709_551_615n,
    ])
  })

  it('are added and subtracted as C does it, beyond what doubles hold, too', async () => {
    await fc.assert(
      fc.property(uint64, uint64, int64, int64, (a, b, c, d) => {
        expect(addUint64(toWide(a), toWide(b))).toBe(toWide(BigInt.asUintN(64, a + b)))
        expect(addInt64(toWide(c), toWide(d))).toBe(toWide(BigInt.asIntN(64, c + d)))
        expect(subtractInt64(toWide(c), toWide(d))).toBe(toWide(BigInt.asIntN(64, c - d)))
      }),
      { numRuns: 500 },
    )
  })

  it.each([
    [() => addUint64(1, -2), UINT64_MAX],
    [() => addUint64(0, 0), 0],
    [() => addUint64(Number.MAX_SAFE_INTEGER, 0), Number.MAX_SAFE_INTEGER],
    [() => addUint64(Number.MAX_SAFE_INTEGER, 2), 2n ** 53n + 1n],
    [() => addUint64(UINT64_MAX, 1), 0],
    [() => subtractInt64(-Number.MAX_SAFE_INTEGER, 2), -(2n ** 53n) - 1n],
    [() => addInt64(2n ** 63n - 1n, 1), -(2n ** 63n)],
  ])('%s', (sum, expected) => {
    expect(sum()).toBe(expected)
  })
})

describe('an unsigned integer in a stream id', () => {
  it.each([
    ['0', 0],
    ['5', 5],
    ['007', 7],
    [' \t+7', 7],
    ['-0', 0],
    ['18446744073709551615', UINT64_MAX],
    ['9223372036854775808', 2n ** 63n],
    // strtoull takes a sign, and wraps.
    ['-01', UINT64_MAX],
  ])('%j is read as C reads it', (text, value) => {
    expect(uint64FromText(text)).toBe(value)
  })

  it.each(['', '-5', '18446744073709551616', '1a', 'a1', '1 ', '+', '+-1', '1.5', '\xa01'])('%j is none', (text) => {
    expect(uint64FromText(text)).toBeUndefined()
  })
})
