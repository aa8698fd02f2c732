import { asciiTrimEnd } from '../../shared/ascii.ts'
import { RdbFormatError } from './rdb/rdb-format-error.ts'

const END_MARK_BYTES = 40
const MAX_HEADER_BYTES = 128
const LF = 10

/** Gets a payload as it arrives. */
export interface PayloadSink {
  /** The header has arrived. `totalBytes` is undefined if only an end mark tells where the payload ends. */
  begin(totalBytes: number | undefined): void
  bytes(chunk: Buffer): void
}

/**
 * Receives the snapshot of a full resync: `$<length>` and that many bytes, or `$EOF:<mark>` and bytes until the mark
 * comes again (readSyncBulkPayload). Newlines before the header only show that the primary is alive. The only bytes
 * held back are the last ones, which may be the mark.
 */
export class PayloadReceiver {
  /** The announced size; 0 while unknown. */
  totalBytes = 0
  receivedBytes = 0
  private readonly sink: PayloadSink
  private header: Buffer = Buffer.alloc(0)
  private endMark: Buffer | undefined
  private hasBegun = false
  /** The last bytes received, as many as the mark has. The sink hasn't got them yet. */
  private tail: Buffer = Buffer.alloc(0)

  constructor(sink: PayloadSink) {
    this.sink = sink
  }

  /**
   * Handles the next bytes.
   * @returns undefined until the payload is complete, then the bytes after it, which begin the stream
   * @throws RdbFormatError if the primary refuses or announces something else
   */
  push(chunk: Buffer): Buffer | undefined {
    const body = this.hasBegun ? chunk : this.takeHeader(chunk)
    if (body === undefined) return undefined
    if (this.endMark === undefined) return this.takeCounted(body)
    return this.takeMarked(body, this.endMark)
  }

  private takeHeader(chunk: Buffer): Buffer | undefined {
    let at = 0
    const bytes = this.header.length === 0 ? chunk : Buffer.concat([this.header, chunk])
    while (bytes[at] === LF) at++
    const end = bytes.indexOf(LF, at)
    this.header = bytes.subarray(at, end === -1 ? bytes.length : end)
    if (this.header.length > MAX_HEADER_BYTES) throw new RdbFormatError('corrupt', 'payload header is too long')
    if (end === -1) return undefined
    this.readHeader(asciiTrimEnd(this.header.toString('latin1')))
    this.hasBegun = true
    this.sink.begin(this.endMark === undefined ? this.totalBytes : undefined)
    return bytes.subarray(end + 1)
  }

  private readHeader(line: string): void {
    if (line.startsWith('-'))
      throw new RdbFormatError('corrupt', `MASTER aborted replication with an error: ${line.slice(1)}`)
    const mark = /^\$EOF:(.{40})$/s.exec(line)
    if (mark !== null) {
      this.endMark = Buffer.from(mark[1]!, 'latin1')
      return
    }
    const length = /^\$(\d{1,15})$/.exec(line)
    if (length === null)
      throw new RdbFormatError(
        'corrupt',
        `Bad protocol from MASTER, the first byte is not '$' (we received '${line}'), are you sure the host and port are right?`,
      )
    this.totalBytes = Number(length[1])
  }

  private takeCounted(body: Buffer): Buffer | undefined {
    const missing = this.totalBytes - this.receivedBytes
    const mine = body.subarray(0, missing)
    this.receivedBytes += mine.length
    this.give(mine)
    return this.receivedBytes < this.totalBytes ? undefined : body.subarray(missing)
  }

  /** The primary sends nothing after the mark until we acknowledge, so the mark can only be at the end of what has arrived. */
  private takeMarked(body: Buffer, endMark: Buffer): Buffer | undefined {
    this.receivedBytes += body.length
    if (body.length >= END_MARK_BYTES) {
      this.give(this.tail)
      this.give(body.subarray(0, body.length - END_MARK_BYTES))
      // A copy, so that the tail doesn't keep the whole chunk in memory.
      this.tail = Buffer.from(body.subarray(body.length - END_MARK_BYTES))
    } else {
      const joined = Buffer.concat([this.tail, body])
      const tailStart = Math.max(0, joined.length - END_MARK_BYTES)
      this.give(joined.subarray(0, tailStart))
      this.tail = joined.subarray(tailStart)
    }
    return this.tail.equals(endMark) ? Buffer.alloc(0) : undefined
  }

  private give(bytes: Buffer): void {
    if (bytes.length > 0) this.sink.bytes(bytes)
  }
}
