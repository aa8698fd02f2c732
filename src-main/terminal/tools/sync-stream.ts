import type { Bytes } from '../../shared/bytes.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { ToolFailure, type ToolRun } from './tool.ts'

export const MARK_BYTES = 40
const LONGEST_HEADER_BYTES = 4096

/** Older servers refuse some settings, and work without them. @returns whether it was accepted */
export async function replconf(
  run: ToolRun,
  connection: NodeConnection,
  name: string,
  value: string,
): Promise<boolean> {
  run.problem(`sending REPLCONF ${name} ${value}\n`)
  const reply = await connection.send(['REPLCONF', name, value])
  if (reply.type === 'error') run.problem(`REPLCONF ${name} error: ${reply.message}\n`)
  return reply.type !== 'error'
}

/** What a server sends after SYNC: a header, a snapshot, and then its commands. Read them in that order. */
export class SyncStream {
  private readonly chunks: AsyncIterator<Buffer>
  private unread: Buffer = Buffer.alloc(0)
  /** A snapshot has a size, or else ends with the mark that its header names. */
  private end: { sizeBytes: number } | { mark: Bytes } = { sizeBytes: 0 }

  constructor(socket: AsyncIterable<Buffer>) {
    this.chunks = socket[Symbol.asyncIterator]()
  }

  /** @returns the size of the snapshot, if the server knows it @throws ToolFailure */
  async header(): Promise<number | undefined> {
    // The server sends newlines while it makes the snapshot.
    while (this.unread.indexOf('\n') <= 0 && (this.unread[0] === 10 || this.unread.length < LONGEST_HEADER_BYTES)) {
      if (this.unread[0] === 10) this.take(1)
      else await this.more('Error reading bulk length while SYNCing')
    }
    const line = this.take(this.unread.indexOf('\n') + 1)
      .toString('latin1')
      .replace(/\r?\n$/, '')
    const [, size, mark] = /^\$(?:(\d{1,15})|EOF:(.{40}))$/.exec(line) ?? []
    if (size === undefined && mark === undefined) throw new ToolFailure(`SYNC with master failed: ${line}`)
    this.end = mark === undefined ? { sizeBytes: Number(size) } : { mark }
    return mark === undefined ? Number(size) : undefined
  }

  /** @throws ToolFailure if it is cut short */
  async *snapshot(): AsyncGenerator<Buffer> {
    const { end } = this
    for (let readBytes = 0; ; await this.more('I/O Error reading RDB payload from socket')) {
      const endAt = 'mark' in end ? this.unread.indexOf(end.mark, 0, 'latin1') : end.sizeBytes - readBytes
      if (endAt >= 0 && endAt <= this.unread.length) {
        yield this.take(endAt)
        if ('mark' in end) this.take(MARK_BYTES)
        return
      }
      // The last bytes may be the start of the mark.
      const piece = this.take(Math.max(0, this.unread.length - MARK_BYTES))
      readBytes += piece.length
      yield piece
    }
  }

  /** @throws ToolFailure when the connection ends */
  async *commands(): AsyncGenerator<Buffer> {
    for (; ; await this.more('Error: Server closed the connection')) yield this.take(this.unread.length)
  }

  private take(sizeBytes: number): Buffer {
    const piece = this.unread.subarray(0, sizeBytes)
    this.unread = this.unread.subarray(sizeBytes)
    return piece
  }

  private async more(messageAtEnd: string): Promise<void> {
    const next = await this.chunks
      .next()
      .catch((cause: unknown) => Promise.reject(new ToolFailure(messageAtEnd, { cause })))
    if (next.done === true) throw new ToolFailure(messageAtEnd)
    this.unread = Buffer.concat([this.unread, next.value])
  }
}
