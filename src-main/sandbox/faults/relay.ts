import { once } from 'node:events'
import { connect, createServer, type Server, type Socket } from 'node:net'
import { closeLanes, type FaultyNetwork } from '../../engine/faults/faulty-network.ts'
import type { Lane } from '../../engine/faults/lane.ts'
import { HOST } from '../host.ts'
import { hiddenHostOf, portOfHidden } from './hidden-address.ts'

/** Stands on the ports of one real server and passes each connection on to it. Those of other nodes get whatever is wrong with their link. */
export class Relay {
  readonly #nodePort: number
  readonly #network: FaultyNetwork
  readonly #servers: Server[] = []
  readonly #sockets = new Set<Socket>()

  constructor(nodePort: number, network: FaultyNetwork) {
    this.#nodePort = nodePort
    this.#network = network
  }

  /** Rejects with the system's error if the port is taken. */
  async listen(port: number): Promise<void> {
    const server = createServer({ noDelay: true }, (caller) => this.#connect(caller, port))
    this.#servers.push(server)
    await once(server.listen({ host: HOST, port, exclusive: true }), 'listening')
    // One failed accept must not stop the others.
    server.on('error', () => undefined)
  }

  /** From now on its ports refuse connections, as those of a dead server do. */
  close(): void {
    for (const server of this.#servers) server.close()
    for (const socket of this.#sockets) socket.destroy()
  }

  #connect(caller: Socket, port: number): void {
    // Protected mode lets in only those who come from this very address.
    const server = connect({ host: hiddenHostOf(this.#nodePort), port, localAddress: HOST, noDelay: true })
    const callerPort = portOfHidden(caller.remoteAddress)
    const lanes = callerPort === undefined ? undefined : this.#network.lanes(callerPort, this.#nodePort)
    for (const [from, to, lane] of [
      [caller, server, lanes?.outward],
      [server, caller, lanes?.inward],
    ] as const) {
      this.#sockets.add(from)
      if (lane === undefined) from.pipe(to)
      else passThrough(from, to, lane)
      // 'close' follows every 'error'.
      from
        .on('error', () => undefined)
        .once('close', () => {
          this.#sockets.delete(from)
          closeLanes(lanes)
          to.destroySoon()
        })
    }
  }
}

function passThrough(from: Socket, to: Socket, lane: Lane): void {
  const keepPace = (): void => void (lane.isFull || to.writableNeedDrain ? from.pause() : from.resume())
  to.on('drain', keepPace)
  from.on('data', (chunk: Buffer) => {
    lane.send(chunk.length, () => {
      to.write(chunk)
      keepPace()
    })
    keepPace()
  })
}
