import type { Socket } from 'node:net'
import type { Bytes } from '../../shared/bytes.ts'
import { requestBytes } from '../../resp/request-bytes.ts'
import { ProtocolError, RequestDecoder } from '../../resp/request-decoder.ts'

const LF = '\n'
const MAX_LINE_BYTES = 64 * 1024

/** What happens on the connection to the other end of a migration. */
export interface MigrationLinkEvents {
  /** An answer to one of our opening commands. */
  answered(line: Bytes): void
  requested(args: readonly Bytes[]): void
  /** Everything handed to the socket has been sent. */
  drained(): void
  /** Called once, whichever end closed it. */
  closed(): void
}

/** The connection of one migration. First come the answers to the opening commands, then both ends send commands. */
export class MigrationLink {
  private readonly socket: Socket
  private readonly events: MigrationLinkEvents
  private readonly decoder = new RequestDecoder()
  private awaitedLines: number
  private text = ''
  private isClosed = false

  /** @param awaitedLines how many answers come before the other end's first command */
  constructor(socket: Socket, events: MigrationLinkEvents, awaitedLines: number) {
    this.socket = socket
    this.events = events
    this.awaitedLines = awaitedLines
  }

  /** Starts reading. `input` is what has already been read from the socket. */
  listen(input?: Buffer): void {
    const { socket } = this
    socket.setNoDelay(true)
    socket.on('data', (chunk: Buffer) => this.take(chunk))
    socket.on('error', () => this.close())
    socket.on('end', () => this.close())
    socket.on('close', () => this.close())
    socket.on('drain', () => this.events.drained())
    if (input !== undefined && input.length > 0) this.take(input)
    if (!this.isClosed) socket.resume()
  }

  /** Bytes that the operating system has not taken yet. */
  get unsentBytes(): number {
    return this.socket.writableLength
  }

  send(bytes: Bytes): void {
    if (!this.isClosed) this.socket.write(bytes, 'latin1')
  }

  /** Sends CLUSTER SYNCSLOTS with one word. */
  say(word: Bytes): void {
    this.send(requestBytes(['CLUSTER', 'SYNCSLOTS', word]))
  }

  /** Closes the connection, either immediately or after everything has been sent. */
  close(options: { afterSending?: boolean } = {}): void {
    if (this.isClosed) return
    this.isClosed = true
    if (options.afterSending === true) this.socket.destroySoon()
    else this.socket.destroy()
    this.events.closed()
  }

  private take(chunk: Buffer): void {
    const rest = this.awaitedLines > 0 ? this.takeLines(chunk) : chunk
    if (rest === undefined || this.isClosed) return
    try {
      this.decoder.push(rest)
      for (let args = this.decoder.next(); args !== undefined && !this.isClosed; args = this.decoder.next())
        this.events.requested(args)
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      this.close()
    }
  }

  /** @returns what follows the last awaited line; undefined while lines are missing */
  private takeLines(chunk: Buffer): Buffer | undefined {
    this.text += chunk.latin1Slice()
    while (this.awaitedLines > 0 && !this.isClosed) {
      const end = this.text.indexOf(LF)
      if (end === -1) {
        if (this.text.length > MAX_LINE_BYTES) this.close()
        return undefined
      }
      const line = this.text.slice(0, end).replace(/\r$/, '')
      this.text = this.text.slice(end + 1)
      this.awaitedLines--
      this.events.answered(line)
    }
    const rest = Buffer.from(this.text, 'latin1')
    this.text = ''
    return rest
  }
}
