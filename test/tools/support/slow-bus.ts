import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'

/** The length of a packet follows its signature. */
const LENGTH_AT = 4
const SENDER_AT = 40
const ID_BYTES = 40

/**
 * Stands before a node's bus port and keeps back what one other node sends there, as a slow network does. Packets keep their order. The
 * answers to the node's own pings come by another link, and are not kept back.
 */
export class SlowBus {
  private readonly server: Server
  private readonly sockets = new Set<Socket>()
  private readonly held: (() => void)[] = []
  private holdsFrom: string | undefined

  private constructor(busPort: number) {
    this.server = createServer({ noDelay: true }, (from) =>
      this.relay(from, connect({ host: '127.0.0.1', port: busPort, noDelay: true })),
    )
  }

  static async start(busPort: number): Promise<SlowBus> {
    const bus = new SlowBus(busPort)
    await once(bus.server.listen(0, '127.0.0.1'), 'listening')
    return bus
  }

  /** For `cluster-announce-bus-port`. */
  get port(): number {
    return (this.server.address() as AddressInfo).port
  }

  hold(senderId: string): void {
    this.holdsFrom = senderId
  }

  /** Delivers what was kept back, and keeps nothing back any more. */
  release(): void {
    this.holdsFrom = undefined
    for (const deliver of this.held.splice(0)) deliver()
  }

  async close(): Promise<void> {
    for (const socket of this.sockets) socket.destroy()
    await once(this.server.close(), 'close')
  }

  private relay(from: Socket, to: Socket): void {
    for (const [one, other] of [
      [from, to],
      [to, from],
    ] as const) {
      this.sockets.add(one)
      one.on('error', () => other.destroy()).on('close', () => other.destroy())
    }
    to.pipe(from)
    let bytes = Buffer.alloc(0)
    let senderId: string | undefined
    from.on('data', (chunk: Buffer) => {
      bytes = Buffer.concat([bytes, chunk])
      while (bytes.length >= LENGTH_AT + 4 && bytes.length >= bytes.readUInt32BE(LENGTH_AT)) {
        const packet = bytes.subarray(0, bytes.readUInt32BE(LENGTH_AT))
        bytes = bytes.subarray(packet.length)
        // Valkey's published messages name no sender, but the first packet of each link does.
        senderId ??= packet.toString('latin1', SENDER_AT, SENDER_AT + ID_BYTES)
        if (senderId === this.holdsFrom) this.held.push(() => to.write(packet))
        else to.write(packet)
      }
    })
  }
}
