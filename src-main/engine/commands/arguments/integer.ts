import type { Bytes } from '../../../shared/bytes.ts'
import { integerFromText } from '../../keyspace/integer-text.ts'
import type { WideInteger } from '../../keyspace/wide-integer.ts'
import { ReplyError } from '../../reply-error.ts'
import { notAnInteger } from '../reply-errors.ts'

/**
 * Reads an integer as a number. Beyond 2^53 it is the nearest double, which is good enough for an index or a count.
 * For arithmetic on stored values, use `integerFromText`.
 * @throws ReplyError if the text is no signed 64-bit integer (getLongLongFromObjectOrReply)
 */
export function readInteger(text: Bytes): number {
  return Number(readWideInteger(text))
}

/**
 * Reads an integer that must stay exact beyond 2^53.
 * @throws ReplyError if the text is no signed 64-bit integer
 */
export function readWideInteger(text: Bytes): WideInteger {
  const value = integerFromText(text)
  if (value === undefined) throw notAnInteger()
  return value
}

/**
 * Reads an integer that must not be negative.
 * @throws ReplyError if it is negative or no integer, with the same message for both, as in Redis (getPositiveLongFromObjectOrReply)
 */
export function readPositive(text: Bytes): number {
  return readAtLeast(text, 0, 'ERR value is out of range, must be positive')
}

/**
 * Reads an integer that must not be below `least`.
 * @throws ReplyError with the message `refusal` (getRangeLongFromObjectOrReply)
 */
export function readAtLeast(text: Bytes, least: number, refusal: string): number {
  const value = integerFromText(text)
  if (value === undefined || value < least) throw new ReplyError(refusal)
  return Number(value)
}

/** For a number whose sign has a meaning. @throws ReplyError also for -2^63 (getRangeLongFromObjectOrReply with -LONG_MAX) */
export function readNegatable(text: Bytes): number {
  if (text === '-9223372036854775808')
    throw new ReplyError('ERR value is out of range, value must between -9223372036854775807 and 9223372036854775807')
  return readInteger(text)
}
