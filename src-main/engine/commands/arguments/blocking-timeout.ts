import { integerFromText } from '../../keyspace/integer-text.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { ReplyError } from '../../reply-error.ts'
import { longDoubleFromText } from './long-double.ts'

const INT64_MAX = 2n ** 63n - 1n

/**
 * Reads the timeout of a blocking command: seconds, possibly with a fraction.
 * @returns milliseconds, rounded up; 0 means no timeout
 * @throws ReplyError if it is no number, negative, or too large for 64 bits (getTimeoutFromObjectOrReply)
 */
export function readBlockingTimeoutMs(text: Bytes, nowMs: number): number {
  const seconds = longDoubleFromText(text)
  if (seconds === undefined) throw new ReplyError('ERR timeout is not a float or out of range')
  if (seconds === 'infinite') throw text.startsWith('-') ? negative() : outOfRange()
  const { mantissa, exponent } = seconds
  const ms =
    exponent >= 0 ? mantissa * 1000n * 2n ** BigInt(exponent) : divideUp(mantissa * 1000n, 2n ** BigInt(-exponent))
  return checked(ms, nowMs)
}

/** The same for a timeout in whole milliseconds, as XREAD and WAIT have it. */
export function readMillisecondTimeout(text: Bytes, nowMs: number): number {
  const timeoutMs = integerFromText(text)
  if (timeoutMs === undefined) throw new ReplyError('ERR timeout is not an integer or out of range')
  return checked(BigInt(timeoutMs), nowMs)
}

function checked(timeoutMs: bigint, nowMs: number): number {
  if (timeoutMs < 0n) throw negative()
  if (timeoutMs > INT64_MAX - BigInt(Math.floor(nowMs))) throw outOfRange()
  return Number(timeoutMs)
}

function divideUp(dividend: bigint, divisor: bigint): bigint {
  const quotient = dividend / divisor
  return dividend > 0n && dividend % divisor !== 0n ? quotient + 1n : quotient
}

const negative = (): ReplyError => new ReplyError('ERR timeout is negative')
const outOfRange = (): ReplyError => new ReplyError('ERR timeout is out of range')
