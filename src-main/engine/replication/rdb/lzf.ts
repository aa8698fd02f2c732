import { LONGEST_BYTES } from '../../../shared/bytes.ts'
import { corrupt, tooLong } from './rdb-format-error.ts'

const MAX_LITERAL = 32
const MAX_OFFSET = 1 << 13
const MAX_MATCH = (1 << 8) + (1 << 3)
const HASH_BITS = 14

/**
 * Where each three-byte hash was last seen. Positions are counted over all inputs, so an entry below the start of the
 * current input is stale. Clearing or allocating a table for every string would cost many times more than the
 * compression itself.
 */
const lastSeen = new Int32Array(1 << HASH_BITS).fill(-1)
let nextStart = 0

/** Reserves positions for an input and returns the first one. */
function claimPlaces(count: number): number {
  if (nextStart + count > 0x7fffffff) {
    lastSeen.fill(-1)
    nextStart = 0
  }
  const start = nextStart
  nextStart += count
  return start
}

/**
 * Compresses with LZF, as RDB strings are (liblzf's format). A control byte below 32 is followed by that many literals
 * plus one. Any other one starts a match: its top three bits hold the length (7: one more byte of length), and 13 bits
 * hold the distance back.
 *
 * @returns the compressed bytes, or undefined if they don't fit into `limitBytes`
 */
export function lzfCompress(input: Uint8Array, limitBytes: number): Buffer | undefined {
  if (input.length < 4 || limitBytes < 4) return undefined
  const packer = new LzfPacker(input, limitBytes)
  return packer.run()
}

class LzfPacker {
  private readonly input: Uint8Array
  private readonly out: Buffer
  private readonly start: number
  private at = 0
  private written = 0
  private literalStart = 0

  constructor(input: Uint8Array, limitBytes: number) {
    this.input = input
    this.out = Buffer.allocUnsafe(limitBytes)
    this.start = claimPlaces(input.length)
  }

  run(): Buffer | undefined {
    const last = this.input.length - 2
    while (this.at < last) {
      const candidate = this.lookUp(this.at)
      if (!this.isMatch(candidate)) {
        this.at++
        continue
      }
      if (!this.flushLiterals(this.at) || !this.writeMatch(candidate)) return undefined
    }
    return this.flushLiterals(this.input.length) ? this.out.subarray(0, this.written) : undefined
  }

  /** The last position with the same three-byte hash, negative if there is none. Records `at` as the new one. */
  private lookUp(at: number): number {
    const word = (this.input[at]! << 16) | (this.input[at + 1]! << 8) | this.input[at + 2]!
    const hash = Math.imul(word, 0x9e3779b1) >>> (32 - HASH_BITS)
    const candidate = lastSeen[hash]! - this.start
    lastSeen[hash] = this.start + at
    return candidate
  }

  private isMatch(candidate: number): boolean {
    const { input, at } = this
    return (
      candidate >= 0 &&
      at - candidate <= MAX_OFFSET &&
      input[candidate] === input[at] &&
      input[candidate + 1] === input[at + 1] &&
      input[candidate + 2] === input[at + 2]
    )
  }

  private writeMatch(candidate: number): boolean {
    const { input, out } = this
    const longest = Math.min(MAX_MATCH, input.length - this.at)
    let length = 3
    while (length < longest && input[candidate + length] === input[this.at + length]) length++
    if (this.written + 3 > out.length) return false
    const distance = this.at - candidate - 1
    const code = length - 2
    if (code < 7) out[this.written++] = (code << 5) | (distance >> 8)
    else {
      out[this.written++] = (7 << 5) | (distance >> 8)
      out[this.written++] = code - 7
    }
    out[this.written++] = distance & 255
    this.at += length
    this.literalStart = this.at
    return true
  }

  private flushLiterals(end: number): boolean {
    while (this.literalStart < end) {
      const run = Math.min(MAX_LITERAL, end - this.literalStart)
      if (this.written + 1 + run > this.out.length) return false
      this.out[this.written++] = run - 1
      this.out.set(this.input.subarray(this.literalStart, this.literalStart + run), this.written)
      this.written += run
      this.literalStart += run
    }
    return true
  }
}

/**
 * Expands LZF to exactly `sizeBytes` bytes. Nothing in the data is trusted: it is refused if it can't reach that size,
 * points before the start, or ends too early or too late.
 * @throws RdbFormatError
 */
export function lzfDecompress(input: Uint8Array, sizeBytes: number): Buffer {
  checkLzfSizes(input.length, sizeBytes)
  if (sizeBytes > LONGEST_BYTES) throw tooLong(sizeBytes)
  const out = Buffer.allocUnsafe(sizeBytes)
  let written = 0
  let at = 0
  while (at < input.length) {
    const control = input[at++]!
    const isLiteral = control < MAX_LITERAL
    let length = isLiteral ? control + 1 : (control >> 5) + 2
    if (!isLiteral && length === 9) length += input[at++] ?? 0
    if (written + length > sizeBytes) throw corrupt('LZF data is longer than announced')
    if (isLiteral) {
      if (at + length > input.length) throw corrupt('LZF literal run is cut off')
      out.set(input.subarray(at, at + length), written)
      at += length
      written += length
      continue
    }
    if (at >= input.length) throw corrupt('LZF match is cut off')
    let from = written - (((control & 31) << 8) | input[at++]!) - 1
    if (from < 0) throw corrupt('LZF match reaches before the start')
    // Byte by byte, because source and target may overlap. That is how runs are encoded.
    for (const end = written + length; written < end;) out[written++] = out[from++]!
  }
  if (written !== sizeBytes) throw corrupt('LZF data is shorter than announced')
  return out
}

/** Three bytes make at most MAX_MATCH bytes. A larger claim would only make us allocate memory for nothing. @throws RdbFormatError */
export function checkLzfSizes(packedBytes: number, plainBytes: number): void {
  if (!isWithinLzfReach(packedBytes, plainBytes)) throw corrupt('LZF size is out of reach')
}

export function isWithinLzfReach(packedBytes: number, plainBytes: number): boolean {
  return plainBytes <= packedBytes * MAX_MATCH
}

/** Fills `head` with the first bytes that LZF data expands to. Twice as many bytes of the data are enough. Damage goes unnoticed. */
export function lzfHead(input: Uint8Array, head: Uint8Array, start = 0, end = input.length): void {
  for (let at = start, written = 0; written < head.length && at < end;) {
    const control = input[at++]!
    const isLiteral = control < MAX_LITERAL
    let length = isLiteral ? control + 1 : (control >> 5) + 2
    if (!isLiteral && length === 9) length += input[at++] ?? 0
    const distance = isLiteral ? 0 : (((control & 31) << 8) | (input[at++] ?? 0)) + 1
    for (const last = Math.min(head.length, written + length); written < last; written++)
      head[written] = (isLiteral ? input[at++] : head[written - distance]) ?? 0
  }
}
