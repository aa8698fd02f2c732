import type { Bytes } from '../../../shared/bytes.ts'
import { integerFromText } from '../../keyspace/integer-text.ts'
import { notAFloat } from '../reply-errors.ts'

const DECIMAL = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i
const HEXADECIMAL = /^([+-]?)0x([0-9a-f]*)\.?([0-9a-f]*)(?:p([+-]?\d+))?$/i
const INFINITE = /^([+-]?)inf(inity)?$/i

const MINUS = 45
const POINT = 46
const ZERO = 48
const NINE = 57
/** Any integer with this many digits is below 2^53, so a double holds it exactly. */
const EXACT_DIGITS = 15
const POWERS_OF_TEN = [1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14]

/**
 * Reads a double in any form that C's strtod accepts: decimal, hexadecimal, "inf".
 * @throws ReplyError for any other text (getDoubleFromObjectOrReply)
 */
export function readFloat(text: Bytes): number {
  const value = floatFromText(text)
  if (value === undefined) throw notAFloat()
  return value
}

/** Parses a double; undefined for a text that is no number, for "nan", and for a number too large for a double or too close to zero. */
export function floatFromText(text: Bytes): number | undefined {
  const short = shortDecimal(text)
  if (short !== undefined) return short
  const integer = integerFromText(text)
  if (integer !== undefined) return Number(integer)
  if (DECIMAL.test(text)) return inRange(Number(text), text)
  const infinite = INFINITE.exec(text)
  if (infinite) return infinite[1] === '-' ? -Infinity : Infinity
  return hexadecimal(text)
}

/**
 * Parses a short decimal number quickly. Its digits as an integer and the power of ten are both exact, so dividing them gives the nearest double,
 * as strtod does (W. D. Clinger, How to read floating point numbers accurately).
 */
function shortDecimal(text: Bytes): number | undefined {
  const start = text.charCodeAt(0) === MINUS ? 1 : 0
  const digits = text.length - start
  if (digits === 0 || digits > EXACT_DIGITS) return undefined
  let value = 0
  let point = -1
  for (let at = start; at < text.length; at++) {
    const code = text.charCodeAt(at)
    if (code === POINT && point === -1 && digits > 1) point = at
    else if (code >= ZERO && code <= NINE) value = value * 10 + (code - ZERO)
    else return undefined
  }
  if (point !== -1) value /= POWERS_OF_TEN[text.length - 1 - point]!
  return start === 1 ? -value : value
}

function hexadecimal(text: Bytes): number | undefined {
  const match = HEXADECIMAL.exec(text)
  if (!match || match[2]! + match[3]! === '') return undefined
  const magnitude = Number(BigInt(`0x${match[2]!}${match[3]!}`)) * 2 ** (Number(match[4] ?? 0) - match[3]!.length * 4)
  return inRange(match[1] === '-' ? -magnitude : magnitude, match[2]! + match[3]!)
}

/** Returns undefined where strtod reports ERANGE: for an infinite result, or a zero although some digit is not zero. */
function inRange(value: number, digits: Bytes): number | undefined {
  if (!Number.isFinite(value)) return undefined
  return value === 0 && /^[^e]*[1-9a-df]/i.test(digits) ? undefined : value
}

/**
 * Parses a number as Redis reads the bounds of score ranges and the weights of SORT (fast_float_strtod): an empty text is 0, a number that is
 * too large is infinite, and there is no hexadecimal form.
 */
export function looseFloat(text: Bytes): number | undefined {
  if (text === '') return 0
  return (
    shortDecimal(text) ?? (DECIMAL.test(text) ? Number(text) : INFINITE.test(text) ? floatFromText(text) : undefined)
  )
}
