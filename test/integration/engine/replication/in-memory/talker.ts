import { requestBytes } from '../../../../../src-main/resp/request-bytes.ts'
import type { MemoryNetwork } from '../../../../unit/engine/replication/in-memory/memory-network.ts'
import type { MemorySocket } from '../../../../unit/engine/replication/in-memory/memory-socket.ts'

/** One end of a connection, driven by a test word by word. */
export class Talker {
  /** Everything that came and was not taken yet. */
  received = ''
  isClosed = false
  readonly socket: MemorySocket
  private readonly network: MemoryNetwork

  constructor(network: MemoryNetwork, socket: MemorySocket) {
    this.network = network
    this.socket = socket
    socket.on('data', (chunk: Buffer) => void (this.received += chunk.toString('latin1')))
    socket.on('close', () => void (this.isClosed = true))
    socket.on('error', () => undefined)
  }

  /** A connection to a node. */
  static to(network: MemoryNetwork, port: number): Talker {
    return new Talker(network, network.dial(0, port))
  }

  /** Answers whoever connects to a port; the latest connection last. */
  static at(network: MemoryNetwork, port: number): Talker[] {
    const talkers: Talker[] = []
    network.serve(port, (socket) => void talkers.push(new Talker(network, socket)))
    return talkers
  }

  /** Sends a command, and gives what had come by the end of the moment. */
  say(...args: readonly string[]): string {
    return this.write(requestBytes(args))
  }

  write(text: string): string {
    this.socket.write(text, 'latin1')
    this.network.time.settle()
    return this.take()
  }

  take(): string {
    const { received } = this
    this.received = ''
    return received
  }
}
