import { type Gunzip, gunzipSync } from 'node:zlib'
import { Decompress } from 'fzstd'
import { AppError } from '../../shared/error.ts'
import { valueMessages } from '../messages/value.ts'
import type { Compression } from './format-data.ts'
import { DECODED_BYTES, TOO_LARGE } from './limits.ts'

const ZSTD_MAGIC = 0xfd2fb528
const SKIPPABLE_MAGIC = 0x184d2a5
const RLE_BLOCK = 1

interface Gunzipped {
  readonly buffer: Buffer
  readonly engine: Gunzip
}

/** @throws Error if the data is damaged, or gives too much */
export function decompress(bytes: Buffer, compression: Compression): Buffer {
  if (compression === 'zstd') return unzstd(bytes)
  try {
    const { buffer, engine } = gunzipSync(bytes, { maxOutputLength: DECODED_BYTES, info: true }) as unknown as Gunzipped
    // zlib passes over whatever follows a zero byte, which would be hidden, and lost by an edit.
    if (bytes.subarray(engine.bytesWritten).some((byte) => byte !== 0))
      throw new Error('more data follows the gzip stream')
    return buffer
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE' ? new AppError(TOO_LARGE) : error
  }
}

function unzstd(bytes: Buffer): Buffer {
  const chunks: Buffer[] = []
  let sizeBytes = 0
  const keep = (chunk: Uint8Array): void => {
    if ((sizeBytes += chunk.length) > DECODED_BYTES) throw new AppError(TOO_LARGE)
    chunks.push(Buffer.from(chunk))
  }
  for (let at = 0; at < bytes.length;) {
    const isSkipped = bytes.readUInt32LE(at) >>> 4 === SKIPPABLE_MAGIC
    const end = isSkipped ? at + 8 + bytes.readUInt32LE(at + 4) : frameEnd(bytes, at)
    if (!isSkipped) new Decompress(keep).push(new Uint8Array(bytes.subarray(at, end)), true)
    at = end
  }
  return Buffer.concat(chunks)
}

/** The library takes as much memory as a frame asks for, up to 2 GB. So each frame's header is read here first (RFC 8878, 3.1.1). */
function frameEnd(bytes: Buffer, start: number): number {
  if (bytes.readUInt32LE(start) !== ZSTD_MAGIC) throw new Error('invalid zstd data')
  const flags = bytes.readUInt8(start + 4)
  const isOneSegment = (flags & 0x20) !== 0
  const sizeLength = [isOneSegment ? 1 : 0, 2, 4, 8][flags >> 6]!
  if ((flags & 3) !== 0) throw new AppError(valueMessages.needsDictionary)
  let at = start + (isOneSegment ? 5 : 6)
  const declaredBytes = bytes.subarray(at, at + sizeLength).reduceRight((sum, byte) => sum * 256 + byte, 0)
  const windowBytes = isOneSegment ? declaredBytes : 2 ** (10 + (bytes.readUInt8(start + 5) >> 3))
  if (Math.max(declaredBytes, windowBytes) > DECODED_BYTES) throw new AppError(TOO_LARGE)
  at += sizeLength
  for (let isLast = false; !isLast;) {
    const header = bytes.readUIntLE(at, 3)
    isLast = (header & 1) === 1
    at += 3 + (((header >> 1) & 3) === RLE_BLOCK ? 1 : header >> 3)
  }
  return at + ((flags & 4) === 0 ? 0 : 4)
}
