import type { Bytes } from '../../shared/bytes.ts'

const MINUS = 45
const ZERO = 48
const NINE = 57
/** Any integer with this many digits is below 2^53, so a double holds it exactly. */
const SAFE_DIGITS = 15

const INT64_MAX = 9223372036854775807n
const INT64_MIN = -9223372036854775808n

/**
 * Parses a text that is exactly how Redis would print the integer: no plus sign, no leading zero, no space, no "-0" (util.c, string2ll).
 * @returns a number if a double holds it exactly, a bigint for the rest of the signed 64-bit range, undefined for any other text
 */
export function integerFromText(text: Bytes): number | bigint | undefined {
  const length = text.length
  if (length === 0 || length > 20) return undefined
  const negative = text.charCodeAt(0) === MINUS
  const start = negative ? 1 : 0
  const first = text.charCodeAt(start)
  if (first === ZERO) return length === 1 ? 0 : undefined
  let value = 0
  for (let at = start; at < length; at++) {
    const digit = text.charCodeAt(at)
    if (digit < ZERO || digit > NINE) return undefined
    value = value * 10 + (digit - ZERO)
  }
  if (length === start) return undefined
  if (length - start <= SAFE_DIGITS) return negative ? -value : value
  return wideInteger(text)
}

/** Whether OBJECT ENCODING reports "int" for this text, and a set may keep it as an integer. */
export function isIntegerText(text: Bytes): boolean {
  return integerFromText(text) !== undefined
}

/** Orders texts that are integers (`isIntegerText`) by their numbers. As doubles, large neighbours would be equal. */
export function compareIntegerTexts(one: Bytes, other: Bytes): number {
  if (one === other) return 0
  const isNegative = one.charCodeAt(0) === MINUS
  if (isNegative !== (other.charCodeAt(0) === MINUS)) return isNegative ? -1 : 1
  const isCloserToZero = one.length === other.length ? one < other : one.length < other.length
  return isCloserToZero === isNegative ? 1 : -1
}

/** Whether the value fits into a signed 64-bit integer. */
export function fitsInt64(value: bigint): boolean {
  return value >= INT64_MIN && value <= INT64_MAX
}

function wideInteger(digits: Bytes): number | bigint | undefined {
  const value = BigInt(digits)
  if (!fitsInt64(value)) return undefined
  const approximate = Number(value)
  return Number.isSafeInteger(approximate) ? approximate : value
}
