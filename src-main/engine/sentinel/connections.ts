import type { Socket } from 'node:net'
import type { Bytes } from '../../shared/bytes.ts'
import { ReplyDecoder, type ReplyLimits, ReplyProtocolError } from '../../resp/reply-decoder.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { requestBytes } from '../../resp/request-bytes.ts'

/** An INFO is some kilobytes long. Whoever sends much more is no server that we want to watch. */
const LIMITS: ReplyLimits = { depth: 8, bulkBytes: 16 * 1024 * 1024, elementCount: 64 * 1024, lineBytes: 64 * 1024 }

export interface ConnectionEvents {
  /** Opens a connection. The socket says what it resolved the host to (`lookup`). */
  dial(host: Bytes, port: number): Socket
  connected(connectionId: number, localIp: string): void
  disconnected(connectionId: number): void
  reply(connectionId: number, reply: RespValue): void
  resolved(host: Bytes, ip: string): void
}

/** The sockets behind the connections of a sentinel's core. */
export class SentinelConnections {
  private readonly sockets = new Map<number, Socket>()
  private readonly events: ConnectionEvents

  constructor(events: ConnectionEvents) {
    this.events = events
  }

  /** What is sent before the connection is open goes out as soon as it is. */
  dial(connectionId: number, host: Bytes, port: number): void {
    const { events } = this
    const socket = events.dial(host, port)
    const decoder = new ReplyDecoder(LIMITS)
    this.sockets.set(connectionId, socket)
    socket.setNoDelay(true)
    socket.on('lookup', (error: Error | null, ip: string) => {
      if (error === null && ip !== host) events.resolved(host, ip)
    })
    socket.on('connect', () => events.connected(connectionId, (socket.localAddress ?? '').replace(/^::ffff:/, '')))
    socket.on('data', (chunk: Buffer) => this.receive(connectionId, decoder, chunk))
    // 'close' follows every 'error'.
    socket.on('error', () => undefined)
    socket.on('close', () => {
      if (this.sockets.delete(connectionId)) events.disconnected(connectionId)
    })
  }

  send(connectionId: number, args: readonly Bytes[]): void {
    this.sockets.get(connectionId)?.write(requestBytes(args), 'latin1')
  }

  close(connectionId: number): void {
    const socket = this.sockets.get(connectionId)
    this.sockets.delete(connectionId)
    socket?.destroy()
  }

  closeAll(): void {
    for (const connectionId of [...this.sockets.keys()]) this.close(connectionId)
  }

  private receive(connectionId: number, decoder: ReplyDecoder, chunk: Buffer): void {
    decoder.push(chunk)
    try {
      // A reply may make the core close this very connection.
      for (let reply = decoder.next(); reply !== undefined && this.sockets.has(connectionId); reply = decoder.next())
        this.events.reply(connectionId, reply)
    } catch (error) {
      if (!(error instanceof ReplyProtocolError)) throw error
      this.sockets.get(connectionId)?.destroy()
    }
  }
}
