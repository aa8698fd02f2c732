import type { Socket } from 'node:net'
import type { Bytes } from '../../../shared/bytes.ts'
import type { Clock } from '../../ports/clock.ts'
import { openEventOf } from '../../ports/dial.ts'

/** Why a transfer stopped. `timeout`: nothing came in time; `closed`: the connection broke. */
export type TransferFault = 'timeout' | 'closed'

/** The connection to a target failed while connecting, writing or reading. */
export class TransferError extends Error {
  override readonly name = 'TransferError'
  readonly during: 'connecting' | 'writing' | 'reading'
  readonly fault: TransferFault

  constructor(during: 'connecting' | 'writing' | 'reading', fault: TransferFault) {
    super(`${fault} while ${during}`)
    this.during = during
    this.fault = fault
  }
}

const LF = 10
const MAX_LINE_BYTES = 64 * 1024

/** A connection to the server that keys are migrated to. It sends bytes and reads status lines, with a time limit for each step. */
export class TargetConnection {
  /** The database that is selected there; undefined while unknown. */
  selectedDb: number | undefined
  lastUsedAtMs: number
  /** A transfer waits for the target, which may take longer than a connection is kept idle. */
  isWaiting = false
  private readonly socket: Socket
  private readonly clock: Clock
  private input: Buffer = Buffer.alloc(0)
  private isBroken = false
  private isRefused = false
  private wake: () => void = () => undefined

  private constructor(socket: Socket, clock: Clock) {
    this.socket = socket
    this.clock = clock
    this.lastUsedAtMs = clock.monotonicMs()
    socket.on('data', (chunk: Buffer) => {
      this.input = this.input.length === 0 ? chunk : Buffer.concat([this.input, chunk])
      if (this.input.length > MAX_LINE_BYTES && this.input.indexOf(LF) === -1) socket.destroy()
      this.wake()
    })
    socket.on('drain', () => this.wake())
    // 'close' follows every 'error'.
    socket.on('error', (error: NodeJS.ErrnoException) => {
      this.isRefused = error.code === 'ECONNREFUSED'
    })
    socket.on('close', () => {
      this.isBroken = true
      this.wake()
    })
  }

  /** @throws TransferError if the connection fails or takes too long */
  static async open(socket: Socket, clock: Clock, timeoutMs: number): Promise<TargetConnection> {
    const connection = new TargetConnection(socket, clock)
    let isOpen = false
    socket.once(openEventOf(socket), () => {
      isOpen = true
      socket.setNoDelay(true)
      connection.wake()
    })
    try {
      await connection.until(() => isOpen, 'connecting', timeoutMs)
    } catch (error) {
      connection.close()
      // Redis only notices a refused connection when it writes (migrateGetSocket waits until the socket is writable).
      throw connection.isRefused ? new TransferError('writing', 'closed') : error
    }
    return connection
  }

  get isUsable(): boolean {
    return !this.isBroken
  }

  /** Sends bytes. @throws TransferError if the operating system doesn't take them in time */
  async write(bytes: Bytes, timeoutMs: number): Promise<void> {
    this.lastUsedAtMs = this.clock.monotonicMs()
    this.socket.write(bytes, 'latin1')
    let before = this.socket.writableLength
    // The time limit applies to each bit of progress, as it applies to each 64 KB in Redis.
    while (this.socket.writableLength > 0 && this.socket.writableNeedDrain) {
      await this.until(
        () => this.socket.writableLength < before || !this.socket.writableNeedDrain,
        'writing',
        timeoutMs,
      )
      before = this.socket.writableLength
    }
  }

  /** The next line without its line end. @throws TransferError if none comes in time */
  async readLine(timeoutMs: number): Promise<Bytes> {
    await this.until(() => this.input.indexOf(LF) !== -1, 'reading', timeoutMs)
    const end = this.input.indexOf(LF)
    const line = this.input.toString('latin1', 0, end).replace(/\r$/, '')
    this.input = this.input.subarray(end + 1)
    this.lastUsedAtMs = this.clock.monotonicMs()
    return line
  }

  close(): void {
    this.isBroken = true
    this.socket.destroy()
    this.wake()
  }

  private until(isMet: () => boolean, during: TransferError['during'], timeoutMs: number): Promise<void> {
    if (isMet()) return Promise.resolve()
    if (this.isBroken) return Promise.reject(new TransferError(during, 'closed'))
    return new Promise((resolve, reject) => {
      const settle = (error?: TransferError): void => {
        cancel()
        this.isWaiting = false
        this.wake = () => undefined
        if (error === undefined) resolve()
        else reject(error)
      }
      const cancel = this.clock.setTimeout(() => settle(new TransferError(during, 'timeout')), timeoutMs)
      this.isWaiting = true
      this.wake = () => {
        if (isMet()) settle()
        else if (this.isBroken) settle(new TransferError(during, 'closed'))
      }
    })
  }
}
