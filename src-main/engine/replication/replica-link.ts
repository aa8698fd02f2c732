import type { Socket } from 'node:net'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { TakenSocket } from '../client/client.ts'
import type { Clock } from '../ports/clock.ts'
import { ProtocolError, RequestDecoder } from '../../resp/request-decoder.ts'
import { type OutputLimit, OutputLimitGuard } from './output-limit.ts'
import type { ReplicaFacts } from './replica-facts.ts'
import type { ReplicationPeer } from './replication-peer.ts'
import type { StreamCursor } from './stream-buffer.ts'

/** At most this much waits in the socket. The rest stays in the stream's shared buffer. */
const SEND_AHEAD_BYTES = 256 * 1024

/**
 * `waiting`: for a snapshot to start, or to be saved to disk; `receiving`: gets the snapshot while it is made;
 * `taking`: gets it from disk; `online`: follows the stream.
 */
export type ReplicaState = 'waiting' | 'receiving' | 'taking' | 'online'

/** Redis's words for these states. While a snapshot is streamed, Redis still says that the replica waits for the child that makes it. */
export const REPLICA_STATE_WORDS: Readonly<Record<ReplicaState, string>> = {
  waiting: 'wait_bgsave',
  receiving: 'wait_bgsave',
  taking: 'send_bulk',
  online: 'online',
}

export interface ReplicaLinkEvents {
  acknowledged(link: ReplicaLink): void
  closed(link: ReplicaLink): void
  /** This many bytes are being sent to it. */
  sent(sizeBytes: number): void
  /** It sent a command other than an acknowledgement. */
  asked(link: ReplicaLink, request: readonly Bytes[]): void
}

/** A connected replica, as its primary sees it. Once it has its snapshot, it gets the stream as fast as its socket takes it. */
export class ReplicaLink {
  readonly facts: ReplicaFacts
  readonly connectedIp: string
  readonly connectedPort: number
  /** It came with SYNC, so it gets no offset and acknowledges none (CLIENT_PRE_PSYNC). */
  readonly usesOldSync: boolean
  state: ReplicaState = 'waiting'
  /** The last offset that it has acknowledged as applied. */
  ackedOffset = 0n
  /** The last offset up to which it has acknowledged the stream as synced to disk. */
  syncedOffset = 0n
  /** When it last sent an acknowledgement (monotonic). */
  ackedAtMs: number
  readonly openedAtMs: number
  /** When its socket was last seen to take bytes, or to have none left to take (monotonic). */
  private takenAtMs: number
  private takenBytes = 0
  /**
   * The stream only starts with its first REPLCONF ACK. Before that, the replica still looks for the end mark of its
   * snapshot in the last bytes it received.
   */
  startsOnAck = false
  private readonly socket: Socket
  private readonly taken: TakenSocket
  private readonly clock: Clock
  private readonly events: ReplicaLinkEvents
  private readonly decoder = new RequestDecoder()
  private readonly guard = new OutputLimitGuard()
  /** Its position in the stream. Set from its snapshot on. */
  private cursor: StreamCursor | undefined
  /** A file that is being sent to it. The stream follows after that. */
  private pieces: { readonly left: Iterator<Buffer>; readonly done: (error: Error | undefined) => void } | undefined
  private isStreaming = false
  private isClosed = false

  constructor(taken: TakenSocket, facts: ReplicaFacts, usesOldSync: boolean, clock: Clock, events: ReplicaLinkEvents) {
    this.socket = taken.socket
    this.taken = taken
    this.connectedIp = taken.ip
    this.connectedPort = taken.port
    this.facts = facts
    this.usesOldSync = usesOldSync
    this.clock = clock
    this.events = events
    this.ackedAtMs = clock.monotonicMs()
    this.openedAtMs = this.ackedAtMs
    this.takenAtMs = this.ackedAtMs
    this.decoder.push(taken.pendingInput)
  }

  /** Takes over the socket's events. Input that came with the PSYNC is read first. */
  listen(): void {
    this.socket.on('data', (chunk: Buffer) => {
      this.decoder.push(chunk)
      this.readRequests()
    })
    this.socket.on('error', () => this.close())
    // `close` alone would be too late: it comes after other input of the same turn.
    this.socket.on('end', () => this.close())
    this.socket.on('close', () => this.close())
    this.socket.on('drain', () => this.pump())
    this.readRequests()
    this.socket.resume()
  }

  /** The address to show for it. */
  get ip(): string {
    return this.facts.announcedIp ?? this.connectedIp
  }

  get port(): number {
    return this.facts.listeningPort
  }

  /** "127.0.0.1:7001", for the log (replicationGetSlaveName). */
  get name(): string {
    return `${this.ip}:${this.port === 0 ? '<unknown-replica-port>' : this.port}`
  }

  /** Bytes that wait to be sent to it. */
  get bufferedBytes(): number {
    return (this.cursor?.unreadBytes ?? 0) + this.socket.writableLength
  }

  /** The part of them that the operating system has not taken yet. A snapshot waits for this. */
  get unsentBytes(): number {
    return this.socket.writableLength
  }

  /** This connection as an entry in the node's list of clients. */
  get peer(): ReplicationPeer {
    const { id, name, userName, connectedAtMs } = this.taken
    return {
      type: 'slave',
      id,
      name,
      userName,
      connectedAtMs,
      ip: this.connectedIp,
      port: this.connectedPort,
      localIp: this.socket.localAddress ?? '',
      localPort: this.socket.localPort ?? 0,
      lastActiveAtMs: this.clock.nowMs() - (this.clock.monotonicMs() - this.ackedAtMs),
      outputBufferBytes: this.bufferedBytes,
      lastCommand: this.state === 'online' ? 'replconf' : 'psync',
      close: () => this.close(),
    }
  }

  /**
   * For how long it has taken none of the bytes that wait for it. Call this often, because progress is only noticed
   * here (repl_last_partial_write).
   */
  stalledMs(): number {
    const nowMs = this.clock.monotonicMs()
    const takenBytes = this.socket.bytesWritten - this.socket.writableLength
    if (takenBytes !== this.takenBytes || this.socket.writableLength === 0) {
      this.takenBytes = takenBytes
      this.takenAtMs = nowMs
    }
    return nowMs - this.takenAtMs
  }

  /** Seconds since it last acknowledged (the `lag` of INFO). */
  get lagSeconds(): number {
    return this.state === 'online' ? Math.floor((this.clock.monotonicMs() - this.ackedAtMs) / 1000) : 0
  }

  /** Sends bytes at once: answers, snapshot, newlines. */
  send(bytes: Buffer | Bytes): void {
    if (this.isClosed) return
    this.events.sent(bytes.length)
    if (typeof bytes === 'string') this.socket.write(bytes, 'latin1')
    else this.socket.write(bytes)
  }

  /** Sets where its part of the stream starts. It is sent once `startStream` is called. */
  follow(cursor: StreamCursor): void {
    this.cursor = cursor
  }

  /** Whether a snapshot is being written for it, or has been. The stream must then keep everything that follows. */
  get isFollowing(): boolean {
    return this.cursor !== undefined
  }

  /** Sends the pieces of a file one after another, no faster than the socket takes them. `done` gets an error if a piece can't be read. */
  sendPieces(left: Iterator<Buffer>, done: (error: Error | undefined) => void): void {
    this.pieces = { left, done }
    this.pump()
  }

  /** Sends what it has not got yet, and from now on the stream as it grows. */
  startStream(): void {
    this.isStreaming = true
    this.startsOnAck = false
    this.pump()
  }

  /** Sends more, because the stream has grown or the socket has room again. */
  pump(): void {
    if (this.pieces !== undefined) return this.pumpPieces(this.pieces)
    const { cursor, socket } = this
    if (!this.isStreaming || cursor === undefined) return
    while (socket.writableLength < SEND_AHEAD_BYTES && !this.isClosed) {
      const chunk = cursor.read(SEND_AHEAD_BYTES)
      if (chunk === undefined) return
      this.send(chunk)
    }
  }

  putOnline(): void {
    this.state = 'online'
    this.ackedAtMs = this.clock.monotonicMs()
  }

  exceeds(limit: OutputLimit, exemptBytes: number): boolean {
    return this.guard.isExceeded(this.bufferedBytes - exemptBytes, limit, this.clock.monotonicMs())
  }

  /** Closes the connection, either immediately or after everything has been sent (a snapshot without a stream after it). */
  close(options: { afterSending?: boolean } = {}): void {
    if (this.isClosed) return
    this.isClosed = true
    if (options.afterSending === true) this.socket.end(() => this.socket.destroy())
    else this.socket.destroy()
    this.pieces?.left.return?.()
    this.pieces = undefined
    this.cursor?.close()
    this.cursor = undefined
    this.events.closed(this)
  }

  private pumpPieces({ left, done }: NonNullable<ReplicaLink['pieces']>): void {
    try {
      while (this.socket.writableLength < SEND_AHEAD_BYTES) {
        if (this.isClosed) return
        const next = left.next()
        if (next.done === true) {
          this.pieces = undefined
          return done(undefined)
        }
        this.send(next.value)
      }
    } catch (error) {
      this.pieces = undefined
      done(error instanceof Error ? error : new Error(String(error)))
    }
  }

  private readRequests(): void {
    try {
      for (let request = this.decoder.next(); request !== undefined; request = this.decoder.next()) this.serve(request)
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      this.close()
    }
  }

  /** Handles a request of the replica. It should only send acknowledgements here. */
  private serve(request: readonly Bytes[]): void {
    const name = asciiLower(request[0])
    if (name !== undefined && name !== 'replconf') return this.events.asked(this, request)
    if (asciiLower(request[1]) !== 'ack') return
    const offset = readOffset(request[2])
    if (offset === undefined) return
    if (offset > this.ackedOffset) this.ackedOffset = offset
    const synced = asciiLower(request[3]) === 'fack' ? readOffset(request[4]) : undefined
    if (synced !== undefined && synced > this.syncedOffset) this.syncedOffset = synced
    this.ackedAtMs = this.clock.monotonicMs()
    if (this.startsOnAck) this.startStream()
    this.events.acknowledged(this)
  }
}

function readOffset(text: Bytes | undefined): bigint | undefined {
  return text !== undefined && /^\d{1,19}$/.test(text) ? BigInt(text) : undefined
}
