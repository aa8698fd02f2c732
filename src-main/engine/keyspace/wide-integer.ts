import type { Bytes } from '../../shared/bytes.ts'
import { integerFromText } from './integer-text.ts'

/** An exact 64-bit integer: a number where that is exact, otherwise a bigint. Each value has only one form, so `===` and `<` work. */
export type WideInteger = number | bigint

export const UINT64_MAX: WideInteger = 2n ** 64n - 1n

/** What C's strtoull accepts beyond the plain decimal form: leading spaces, a sign, leading zeros. */
const LOOSE_DECIMAL = /^[\t-\r ]*([+-]?)(\d+)$/

/** Converts a bigint to the form that `WideInteger` prescribes. */
export function toWide(value: bigint): WideInteger {
  const approximate = Number(value)
  return Number.isSafeInteger(approximate) ? approximate : value
}

/** Adds two integers; the sum wraps like C's uint64_t. */
export function addUint64(a: WideInteger, b: WideInteger): WideInteger {
  if (typeof a === 'number' && typeof b === 'number') {
    const sum = a + b
    if (sum >= 0 && sum <= Number.MAX_SAFE_INTEGER) return sum
  }
  return toWide(BigInt.asUintN(64, BigInt(a) + BigInt(b)))
}

/** Adds two integers; the sum wraps like C's int64_t. */
export function addInt64(a: WideInteger, b: WideInteger): WideInteger {
  return subtractInt64(a, -b)
}

/** Subtracts two integers; the difference wraps like C's int64_t. */
export function subtractInt64(a: WideInteger, b: WideInteger): WideInteger {
  if (typeof a === 'number' && typeof b === 'number') {
    const difference = a - b
    if (Number.isSafeInteger(difference)) return difference
  }
  return toWide(BigInt.asIntN(64, BigInt(a) - BigInt(b)))
}

/** Parses an unsigned 64-bit integer like string2ull, which accepts whatever strtoull accepts; undefined for any other text. */
export function uint64FromText(text: Bytes): WideInteger | undefined {
  const integer = integerFromText(text)
  if (integer !== undefined) return integer < 0 ? undefined : integer
  const [, sign, digits] = LOOSE_DECIMAL.exec(text) ?? []
  if (digits === undefined) return undefined
  const value = BigInt(digits)
  if (value > UINT64_MAX) return undefined
  return toWide(sign === '-' ? BigInt.asUintN(64, -value) : value)
}
