import { readSync } from 'node:fs'
import { ByteSource } from '../../engine/replication/rdb/byte-source.ts'
import { Crc64 } from '../../engine/replication/rdb/crc64.ts'
import { RdbFormatError, tooLong } from '../../engine/replication/rdb/rdb-format-error.ts'
import { type Bytes, LONGEST_BYTES } from '../../shared/bytes.ts'

const WINDOW_BYTES = 1024 * 1024

/** Reads a file or a pipe through a window of fixed size, so a value of any size can be skipped. A view holds only until the next read. */
export class FileSource extends ByteSource {
  readonly #fd: number
  readonly #checksum = new Crc64()
  /** Bytes of the file that have left the window. */
  #droppedBytes = 0
  #filledBytes = 0

  constructor(fd: number) {
    super(Buffer.allocUnsafe(WINDOW_BYTES))
    this.#fd = fd
  }

  override get at(): number {
    return this.#droppedBytes + this.offset
  }

  /** Of all bytes that have been read. */
  get checksum(): bigint {
    return new Crc64(this.#checksum).update(this.buffer, 0, this.offset).value
  }

  /** Lets `read` go through the window by itself. It gets the part that is still to be read, and says where it has stopped. */
  lend(read: (bytes: Buffer, from: number, to: number) => number): void {
    this.offset = read(this.buffer, this.offset, this.#filledBytes)
  }

  get isAtEnd(): boolean {
    return !this.#fill(1)
  }

  override bytes(sizeBytes: number): Bytes {
    const start = sizeBytes > WINDOW_BYTES ? undefined : this.advance(sizeBytes)
    return start === undefined ? this.view(sizeBytes).latin1Slice() : this.buffer.latin1Slice(start, start + sizeBytes)
  }

  override view(sizeBytes: number): Buffer {
    if (sizeBytes <= WINDOW_BYTES) return super.view(sizeBytes)
    if (sizeBytes > LONGEST_BYTES) throw tooLong(sizeBytes)
    const parts: Buffer[] = []
    for (let left = sizeBytes; left > 0; left -= WINDOW_BYTES)
      parts.push(Buffer.from(super.view(Math.min(left, WINDOW_BYTES))))
    return Buffer.concat(parts)
  }

  override skip(sizeBytes: number): void {
    for (let left = sizeBytes; left > 0; left -= WINDOW_BYTES) this.advance(Math.min(left, WINDOW_BYTES))
  }

  protected override advance(sizeBytes: number): number {
    if (sizeBytes > this.#filledBytes - this.offset && !this.#fill(sizeBytes)) {
      this.offset = this.#filledBytes
      throw new RdbFormatError('truncated', 'it is cut short')
    }
    const start = this.offset
    this.offset = start + sizeBytes
    return start
  }

  /** @returns false if the file ends before so many bytes */
  #fill(wantedBytes: number): boolean {
    this.#checksum.update(this.buffer, 0, this.offset)
    this.buffer.copyWithin(0, this.offset, this.#filledBytes)
    this.#droppedBytes += this.offset
    this.#filledBytes -= this.offset
    this.offset = 0
    while (this.#filledBytes < wantedBytes) {
      const readBytes = readSync(this.#fd, this.buffer, this.#filledBytes, WINDOW_BYTES - this.#filledBytes, null)
      if (readBytes === 0) return false
      this.#filledBytes += readBytes
    }
    return true
  }
}
