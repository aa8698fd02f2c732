import { EventEmitter } from 'node:events'
import type { Socket } from 'node:net'
import type { ManualTime } from './manual-time.ts'

/** As much as one read from a socket gives. */
const READ_BYTES = 64 * 1024
/** Above this a socket asks its writer to wait for `drain`. */
const HIGH_WATER_BYTES = 16 * 1024

/** One end of a connection without a network: what is written in one turn arrives in the next, unless the other end doesn't read. */
export class MemorySocket extends EventEmitter {
  readonly localAddress = '127.0.0.1'
  readonly remoteAddress = '127.0.0.1'
  readonly localPort: number
  readonly remotePort: number
  bytesWritten = 0
  writableNeedDrain = false
  /** Whether small pieces are held back to be sent together. */
  hasDelay = true
  /** Lies between the two: nothing arrives while it is cut. */
  isCut = false
  isDestroyed = false
  private readonly time: ManualTime
  private other: MemorySocket | undefined
  private unsent: Buffer = Buffer.alloc(0)
  private isPaused = false
  private isEnding = false
  private isScheduled = false

  private constructor(time: ManualTime, localPort: number, remotePort: number) {
    super()
    this.time = time
    this.localPort = localPort
    this.remotePort = remotePort
  }

  static pair(time: ManualTime, ports: readonly [near: number, far: number]): [near: MemorySocket, far: MemorySocket] {
    const near = new MemorySocket(time, ports[0], ports[1])
    const far = new MemorySocket(time, ports[1], ports[0])
    near.other = far
    far.other = near
    return [near, far]
  }

  /** As the engine's code takes it. */
  get asSocket(): Socket {
    return this as unknown as Socket
  }

  get writableLength(): number {
    return this.unsent.length
  }

  setNoDelay(isOn = true): void {
    this.hasDelay = !isOn
  }

  write(data: Buffer | string, encoding: BufferEncoding = 'utf8'): boolean {
    if (this.isDestroyed || this.isEnding) return false
    const bytes = typeof data === 'string' ? Buffer.from(data, encoding) : data
    this.unsent = Buffer.concat([this.unsent, bytes])
    this.bytesWritten += bytes.length
    this.writableNeedDrain = this.unsent.length >= HIGH_WATER_BYTES
    this.schedule()
    return !this.writableNeedDrain
  }

  pause(): void {
    this.isPaused = true
  }

  resume(): void {
    this.isPaused = false
    this.other?.schedule()
  }

  /** What was written still arrives. */
  end(): void {
    this.isEnding = true
    this.schedule()
  }

  destroy(): void {
    if (this.isDestroyed) return
    this.isDestroyed = true
    this.unsent = Buffer.alloc(0)
    this.time.soon(() => {
      this.emit('close')
      this.other?.lost()
    })
  }

  /** The connection breaks, as both ends notice by an error. */
  breakOff(message: string, code?: string): void {
    for (const end of [this, this.other!]) {
      if (end.isDestroyed) continue
      end.isDestroyed = true
      if (end.listenerCount('error') > 0) end.emit('error', Object.assign(new Error(message), { code }))
      end.emit('close')
    }
  }

  private lost(): void {
    if (this.isDestroyed) return
    this.isDestroyed = true
    this.emit('end')
    this.emit('close')
  }

  private schedule(): void {
    if (this.isScheduled) return
    this.isScheduled = true
    this.time.soon(() => {
      this.isScheduled = false
      this.deliver()
    })
  }

  private deliver(): void {
    const { other } = this
    if (other === undefined || other.isPaused || other.isDestroyed || this.isCut || other.isCut) return
    const chunk = this.unsent.subarray(0, READ_BYTES)
    this.unsent = this.unsent.subarray(chunk.length)
    if (this.unsent.length > 0) this.schedule()
    else if (this.isEnding) this.destroy()
    if (chunk.length > 0) other.emit('data', chunk)
    if (this.writableNeedDrain && this.unsent.length === 0) {
      this.writableNeedDrain = false
      this.emit('drain')
    }
  }
}
