import type { Socket } from 'node:net'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { listen, type Listener, type ListenPlace, ProxyRefusal } from '../listener.ts'

const LAST_PORT = 65535

/** A local port for each node: the next free ones above the proxy's own. A node keeps its port for as long as the proxy runs. */
export class NodePorts {
  readonly #listeners = new Map<string, { readonly node: NodeAddress; readonly listener: Listener }>()
  readonly #place: ListenPlace
  readonly #onConnection: (socket: Socket, node: NodeAddress) => void
  #lastPort: number
  #opening: Promise<unknown> = Promise.resolve()
  #isClosed = false

  constructor(place: ListenPlace, onConnection: (socket: Socket, node: NodeAddress) => void) {
    this.#place = place
    this.#lastPort = place.port
    this.#onConnection = onConnection
  }

  get all(): { readonly node: NodeAddress; readonly port: number }[] {
    return [...this.#listeners.values()].map(({ node, listener }) => ({ node, port: listener.port }))
  }

  portOf(node: NodeAddress): number | undefined {
    return this.#listeners.get(formatAddress(node))?.listener.port
  }

  /** Gives a port to each of these nodes that has none. @throws ProxyRefusal */
  open(nodes: readonly NodeAddress[]): Promise<void> {
    const opened = this.#opening.then(async () => {
      for (const node of nodes)
        if (this.portOf(node) === undefined && !this.#isClosed)
          this.#listeners.set(formatAddress(node), { node, listener: await this.#listenFor(node) })
      if (this.#isClosed) this.close()
    })
    // The caller gets the failure. Later ones only wait for their turn.
    this.#opening = opened.catch(() => undefined)
    return opened
  }

  close(): void {
    this.#isClosed = true
    for (const { listener } of this.#listeners.values()) listener.close()
  }

  async #listenFor(node: NodeAddress): Promise<Listener> {
    for (;;) {
      const port = ++this.#lastPort > LAST_PORT ? 0 : this.#lastPort
      // A node of this machine may be down just now, and must find its port free when it starts again.
      if (this.#isNodePort(port, node)) continue
      try {
        return await listen({ ...this.#place, port }, (socket) => this.#onConnection(socket, node))
      } catch (error) {
        if (!(error instanceof ProxyRefusal) || error.reason !== 'port-in-use' || port === 0) throw error
      }
    }
  }

  #isNodePort(port: number, node: NodeAddress): boolean {
    return port === node.port || this.all.some((other) => other.node.port === port)
  }
}
