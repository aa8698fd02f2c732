import type { Socket } from 'node:net'
import type { Bytes } from '../../shared/bytes.ts'
import { openEventOf } from '../ports/dial.ts'
import type { Wire, WireEvents } from './wire.ts'

/** A bus connection over TCP, with or without TLS. */
export class SocketWire implements Wire {
  readonly #socket: Socket
  #isConnected: boolean

  constructor(socket: Socket, isConnected: boolean) {
    this.#socket = socket
    this.#isConnected = isConnected
  }

  get localIp(): string {
    return plainIp(this.#socket.localAddress)
  }

  get remoteIp(): string {
    return plainIp(this.#socket.remoteAddress)
  }

  get waitingSizeBytes(): number {
    return this.#socket.writableLength
  }

  watch(events: WireEvents): void {
    const socket = this.#socket
    const end = (): void => events.ended(this.#isConnected ? 'ended' : 'refused')
    socket.setNoDelay(true)
    socket.setEncoding('latin1')
    socket.once(openEventOf(socket), () => {
      this.#isConnected = true
      events.up()
    })
    socket.on('data', (chunk: string | Buffer) => events.bytes(chunk.toString()))
    socket.on('error', end)
    socket.once('end', end)
    socket.once('close', end)
  }

  write(bytes: Bytes): void {
    this.#socket.write(bytes, 'latin1')
  }

  destroy(): void {
    this.#socket.destroy()
  }
}

/** Turns `::ffff:127.0.0.1`, an IPv4 address on a dual-stack socket, into `127.0.0.1`. Also removes a zone like `%eth0`. */
function plainIp(address: string | undefined): string {
  return (address ?? '').replace(/^::ffff:(?=\d+\.)/, '').replace(/%.*$/, '')
}
