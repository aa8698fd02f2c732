import type { Bytes } from '../../../../shared/bytes.ts'
import { integerFromText } from '../../../keyspace/integer-text.ts'
import { ReplyError } from '../../../reply-error.ts'

/** The type of an integer in BITFIELD, such as `i8` or `u13`. */
export interface BitType {
  readonly signed: boolean
  readonly bits: number
}

const INT64_MIN = -(2n ** 63n)

/** What to do with a value that doesn't fit its type. */
export type Overflow = 'wrap' | 'sat' | 'fail'

/** Reads a type. @throws ReplyError unless it is i1 to i64 or u1 to u63 (getBitfieldTypeFromArgument) */
export function readBitType(text: Bytes): BitType {
  const signed = text.startsWith('i')
  const bits = signed || text.startsWith('u') ? integerFromText(text.slice(1)) : undefined
  if (bits === undefined || bits < 1 || bits > (signed ? 64 : 63)) {
    throw new ReplyError(
      'ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.',
    )
  }
  return { signed, bits: Number(bits) }
}

/** Reads the integer whose most significant bit is at `offset`. Bytes beyond the end count as 0. */
export function readBits(bytes: Uint8Array, offset: number, { signed, bits }: BitType): bigint {
  let value = 0n
  for (let bit = offset; bit < offset + bits; bit++) {
    const byte = bytes[Math.floor(bit / 8)] ?? 0
    value = (value << 1n) | BigInt((byte >> (7 - (bit % 8))) & 1)
  }
  return signed ? BigInt.asIntN(bits, value) : value
}

/** Writes the low bits of a value. `bytes` must already be long enough. */
export function writeBits(bytes: Uint8Array, offset: number, { bits }: BitType, value: bigint): void {
  for (let index = 0; index < bits; index++) {
    const bit = offset + index
    const mask = 0x80 >> (bit % 8)
    const at = Math.floor(bit / 8)
    if ((value >> BigInt(bits - 1 - index)) & 1n) bytes[at]! |= mask
    else bytes[at]! &= ~mask
  }
}

/**
 * How Redis reads the value of SET, including two overflows. For an unsigned type it takes the value as unsigned, so a
 * negative one is far too large. For a signed type it calculates the room below the maximum in 64 bits. That overflows
 * for the lowest values, so they count as too large and saturate at the maximum (checkSignedBitfieldOverflow, maxincr).
 */
export function seenBySet(value: bigint, { signed, bits }: BitType): bigint {
  const isTooLarge = signed ? bits < 64 && value <= INT64_MIN + (1n << BigInt(bits - 1)) - 1n : value < 0n
  return isTooLarge ? BigInt.asUintN(64, value) : value
}

/**
 * Makes a value fit its type. Returns undefined if it doesn't fit and `overflow` is `fail`
 * (checkSignedBitfieldOverflow, checkUnsignedBitfieldOverflow).
 */
export function fitBits(value: bigint, { signed, bits }: BitType, overflow: Overflow): bigint | undefined {
  const max = (1n << BigInt(signed ? bits - 1 : bits)) - 1n
  const min = signed ? -max - 1n : 0n
  if (value >= min && value <= max) return value
  if (overflow === 'fail') return undefined
  if (overflow === 'sat') return value > max ? max : min
  return signed ? BigInt.asIntN(bits, value) : BigInt.asUintN(bits, value)
}
