import type { Bytes } from '../../../../shared/bytes.ts'
import { integerFromText } from '../../integer-text.ts'
import { toWide, type WideInteger } from '../../wide-integer.ts'

// Elements of a listpack (listpack.c) as byte strings: encoding byte(s), data, and then the length of the element, in 7-bit groups that can be
// read backwards.
const SMALL_INTEGERS: readonly Bytes[] = Array.from({ length: 128 }, (_, value) => String.fromCharCode(value, 1))
const byteOf = String.fromCharCode

/** An element that holds a 64-bit integer. */
export function integerElement(value: WideInteger): Bytes {
  if (value >= 0 && value <= 127) return SMALL_INTEGERS[Number(value)]!
  if (value >= -4096 && value <= 4095) {
    const bits = Number(value) & 0x1fff
    return byteOf(0xc0 | (bits >> 8), bits & 255, 2)
  }
  if (value < -0x80000000 || value > 0x7fffffff) return wideElement(BigInt(value))
  const bits = Number(value)
  if (bits >= -0x8000 && bits <= 0x7fff) return byteOf(0xf1, bits & 255, (bits >> 8) & 255, 3)
  if (bits >= -0x800000 && bits <= 0x7fffff) return byteOf(0xf2, bits & 255, (bits >> 8) & 255, (bits >> 16) & 255, 4)
  return byteOf(0xf3, bits & 255, (bits >> 8) & 255, (bits >> 16) & 255, (bits >> 24) & 255, 5)
}

function wideElement(value: bigint): Bytes {
  let bytes = byteOf(0xf4)
  let left = BigInt.asUintN(64, value)
  for (let at = 0; at < 8; at++, left >>= 8n) bytes += byteOf(Number(left & 255n))
  return bytes + byteOf(9)
}

/** An element that holds a text. A text that is the plain decimal form of a 64-bit integer is stored as an integer (lpAppend). */
export function textElement(text: Bytes): Bytes {
  const integer = integerFromText(text)
  if (integer !== undefined) return integerElement(integer)
  const head = headOfText(text.length)
  return head + text + backLength(head.length + text.length)
}

function headOfText(length: number): Bytes {
  if (length < 64) return byteOf(0x80 | length)
  if (length < 4096) return byteOf(0xe0 | (length >> 8), length & 255)
  return byteOf(0xf0, length & 255, (length >> 8) & 255, (length >> 16) & 255, (length >>> 24) & 255)
}

/** An element's length with seven bits per byte, most significant first. All bytes but the first have their top bit set (lpEncodeBacklen). */
export function backLength(length: number): Bytes {
  if (length <= 127) return byteOf(length)
  let bytes = ''
  for (let group = backLengthBytes(length) - 1, isFirst = true; group >= 0; group--, isFirst = false) {
    const bits = Math.floor(length / 2 ** (7 * group)) & 127
    bytes += byteOf(isFirst ? bits : bits | 128)
  }
  return bytes
}

export function backLengthBytes(length: number): number {
  if (length <= 127) return 1
  if (length < 16383) return 2
  if (length < 2097151) return 3
  return length < 268435455 ? 4 : 5
}

/** The size of a string element's encoding, by its first byte; 0 for an integer. */
function stringHeadBytes(head: number): number {
  if (head < 0x80) return 0
  if (head < 0xc0) return 1
  if (head < 0xe0) return 0
  if (head < 0xf0) return 2
  return head === 0xf0 ? 5 : 0
}

/** The size of the element at an offset, without its back length; NaN or -1 if there is no valid element. */
export function elementBytes(text: Bytes, at: number): number {
  const head = text.charCodeAt(at)
  if (head < 0x80) return 1
  if (head < 0xc0) return 1 + (head & 63)
  if (head < 0xe0) return 2
  if (head < 0xf0) return 2 + (((head & 15) << 8) | text.charCodeAt(at + 1))
  if (head === 0xf0) return 5 + littleEndian(text, at + 1, 4)
  return head <= 0xf3 ? head - 0xee : head === 0xf4 ? 9 : -1
}

/** Reads the elements of a valid listpack, forwards or backwards. */
export class ListpackReader {
  private readonly text: Bytes
  at: number

  constructor(text: Bytes, at = 0) {
    this.text = text
    this.at = at
  }

  skip(count: number): void {
    for (; count > 0; count--) {
      const bytes = elementBytes(this.text, this.at)
      this.at += bytes + backLengthBytes(bytes)
    }
  }

  /** Moves back by `count` elements. */
  back(count: number): void {
    for (; count > 0; count--) {
      let bytes = 0
      for (let shift = 0; ; shift += 7) {
        const group = this.text.charCodeAt(--this.at)
        bytes += (group & 127) * 2 ** shift
        if (group < 128) break
      }
      this.at -= bytes
    }
  }

  integer(): WideInteger {
    const { at, text } = this
    const head = text.charCodeAt(at)
    if (head < 0x80) {
      this.at += 2
      return head
    }
    this.skip(1)
    if (head >= 0xc0 && head < 0xe0) return signed(((head & 31) << 8) | text.charCodeAt(at + 1), 13)
    if (head === 0xf4) return wideInteger(text, at + 1)
    if (head < 0xf1 || head > 0xf4) throw new Error('A text stands where a listpack holds an integer.')
    const sizeBytes = head - 0xef
    return signed(littleEndian(text, at + 1, sizeBytes), sizeBytes * 8)
  }

  /** Reads an element as text; an integer in its decimal form. */
  string(): Bytes {
    const { at, text } = this
    const headBytes = stringHeadBytes(text.charCodeAt(at))
    if (headBytes === 0) return String(this.integer())
    const bytes = elementBytes(text, at)
    this.at += bytes + backLengthBytes(bytes)
    return text.slice(at + headBytes, at + bytes)
  }
}

function littleEndian(text: Bytes, at: number, sizeBytes: number): number {
  let value = 0
  for (let byte = sizeBytes - 1; byte >= 0; byte--) value = value * 256 + text.charCodeAt(at + byte)
  return value
}

function signed(value: number, bits: number): number {
  return value >= 2 ** (bits - 1) ? value - 2 ** bits : value
}

function wideInteger(text: Bytes, at: number): WideInteger {
  const low = littleEndian(text, at, 4)
  const high = littleEndian(text, at + 4, 4)
  return toWide(BigInt.asIntN(64, (BigInt(high) << 32n) | BigInt(low)))
}
