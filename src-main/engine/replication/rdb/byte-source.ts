import { type Bytes, LONGEST_BYTES } from '../../../shared/bytes.ts'
import { RdbFormatError, tooLong } from './rdb-format-error.ts'

/** Reads bytes from front to back and checks every read against the end. */
export class ByteSource {
  readonly buffer: Buffer
  /** How many bytes were missing when a read failed; 0 if none has failed. */
  missingBytes = 0
  private readonly hasMore: boolean
  protected offset = 0

  /** With `hasMore`, the buffer is only the beginning, and what is missing may still come. */
  constructor(buffer: Buffer, { hasMore = false } = {}) {
    this.buffer = buffer
    this.hasMore = hasMore
  }

  /** How many bytes have been read. */
  get at(): number {
    return this.offset
  }

  get remaining(): number {
    return this.buffer.length - this.offset
  }

  byte(): number {
    return this.buffer[this.advance(1)]!
  }

  /** The next `sizeBytes` bytes as a byte string. */
  bytes(sizeBytes: number): Bytes {
    // Nobody should wait for what can't be held. But if nothing more comes and it isn't here, the data is cut off.
    if (sizeBytes > LONGEST_BYTES && (this.hasMore || sizeBytes <= this.remaining)) throw tooLong(sizeBytes)
    const start = this.advance(sizeBytes)
    return this.buffer.latin1Slice(start, start + sizeBytes)
  }

  /** The next `sizeBytes` bytes as a view on the same memory. */
  view(sizeBytes: number): Buffer {
    const start = this.advance(sizeBytes)
    return this.buffer.subarray(start, start + sizeBytes)
  }

  /** Goes back to an earlier position, to read from there again. */
  returnTo(offset: number): void {
    this.offset = offset
    this.missingBytes = 0
  }

  skip(sizeBytes: number): void {
    this.advance(sizeBytes)
  }

  /** A signed little-endian integer of 1 to 6 bytes. */
  intLE(sizeBytes: number): number {
    return this.buffer.readIntLE(this.advance(sizeBytes), sizeBytes)
  }

  int64LE(): bigint {
    return this.buffer.readBigInt64LE(this.advance(8))
  }

  uint16LE(): number {
    return this.buffer.readUInt16LE(this.advance(2))
  }

  uint32LE(): number {
    return this.buffer.readUInt32LE(this.advance(4))
  }

  uint32BE(): number {
    return this.buffer.readUInt32BE(this.advance(4))
  }

  uint64BE(): bigint {
    return this.buffer.readBigUInt64BE(this.advance(8))
  }

  doubleLE(): number {
    return this.buffer.readDoubleLE(this.advance(8))
  }

  /** @returns where in the buffer the next `sizeBytes` bytes begin */
  protected advance(sizeBytes: number): number {
    const start = this.offset
    if (sizeBytes > this.buffer.length - start) {
      this.missingBytes = sizeBytes - this.remaining
      throw new RdbFormatError('truncated', `${sizeBytes} bytes announced, ${this.remaining} left`)
    }
    this.offset = start + sizeBytes
    return start
  }
}
