import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { requestBytes } from '../../../src-main/resp/request-bytes.ts'
import { ReplyCutter } from '../../../src-main/proxy/reply-cutter.ts'

/** Words with spaces between them, or the words themselves. */
export type Line = string | readonly string[]

export const CLOSED = '(closed)'
export const LATE = '(late)'

/** A connection that can close, half-close and stop reading. Replies come without their last line end. */
export class RawClient {
  readonly socket: Socket
  readonly replies: string[] = []
  isClosed = false
  private wake: () => void = () => undefined

  constructor(port: number) {
    const cutter = new ReplyCutter()
    const onEnd = (): void => {
      this.isClosed = true
      this.wake()
    }
    this.socket = connect({ host: '127.0.0.1', port, noDelay: true }).setEncoding('latin1')
    // 'close' follows an error.
    this.socket
      .on('error', () => undefined)
      .on('end', onEnd)
      .on('close', onEnd)
      .on('drain', () => this.wake())
      .on('data', (chunk: string) => {
        cutter.push(chunk, (reply) => this.replies.push(reply.slice(0, -2)))
        this.wake()
      })
  }

  write(...lines: readonly Line[]): boolean {
    return this.socket.write(
      lines.map((line) => requestBytes(typeof line === 'string' ? line.split(' ') : line)).join(''),
      'latin1',
    )
  }

  /** Writes until the connection is closed or `count` is reached, and never reads. */
  async flood(line: Line, count: number): Promise<void> {
    for (let sent = 0; sent < count && !this.isClosed; sent++) {
      if (!this.write(line))
        while (this.socket.writableNeedDrain && !this.isClosed)
          await new Promise<void>((resolve) => (this.wake = resolve))
    }
  }

  /** Those that have not come are {@link CLOSED} or {@link LATE}. */
  async read(count: number, timeoutMs = 60_000): Promise<string[]> {
    let isLate = false
    const timer = setTimeout(() => ((isLate = true), this.wake()), timeoutMs)
    while (this.replies.length < count && !this.isClosed && !isLate)
      await new Promise<void>((resolve) => (this.wake = resolve))
    clearTimeout(timer)
    const replies = this.replies.splice(0, count)
    return Array.from({ length: count }, (_, at) => replies[at] ?? (this.isClosed ? CLOSED : LATE))
  }

  say(...lines: readonly Line[]): Promise<string[]> {
    this.write(...lines)
    return this.read(lines.length)
  }

  async ask(line: Line, timeoutMs?: number): Promise<string> {
    this.write(line)
    return (await this.read(1, timeoutMs))[0]!
  }

  /** Sends these as its last ones, as `nc -N` does, and gives all replies until the other side closes. */
  async sayLast(...lines: readonly Line[]): Promise<string[]> {
    this.write(...lines)
    if (!this.socket.closed) await once(this.socket.end(), 'close')
    return this.replies.splice(0)
  }

  close(): void {
    this.socket.destroy()
  }
}
