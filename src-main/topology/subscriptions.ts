import { formatAddress, type NodeAddress } from '../shared/address.ts'
import type { WatchConnection } from './watch-connection.ts'
import type { WatchConnections } from './watch-connections.ts'

export interface Message {
  /** The server that sent it. */
  readonly from: NodeAddress
  readonly channel: string
  readonly text: string
}

/** Listens to the messages of several servers, each over a connection of its own. */
export class Subscriptions {
  readonly #source: WatchConnections
  readonly #pattern: string
  readonly #onMessage: (message: Message) => void
  /** By address. Undefined while a connection is being opened. */
  readonly #connections = new Map<string, WatchConnection | undefined>()
  #closed = false

  constructor(source: WatchConnections, pattern: string, onMessage: (message: Message) => void) {
    this.#source = source
    this.#pattern = pattern
    this.#onMessage = onMessage
  }

  /** Listens to exactly these servers. Called again and again, so a server that does not answer is tried again at the next call. */
  listenTo(addresses: readonly NodeAddress[]): void {
    const wanted = new Map(addresses.map((address) => [formatAddress(address), address]))
    for (const [key, connection] of this.#connections) {
      if (connection === undefined || (wanted.has(key) && connection.isOpen)) continue
      connection.close()
      this.#connections.delete(key)
    }
    for (const [key, address] of wanted) if (!this.#connections.has(key)) void this.#listen(key, address)
  }

  close(): void {
    this.#closed = true
    for (const connection of this.#connections.values()) connection?.close()
    this.#connections.clear()
  }

  /** Never rejects: the watch reports servers that do not answer, and a user may not be allowed to subscribe. */
  async #listen(key: string, from: NodeAddress): Promise<void> {
    this.#connections.set(key, undefined)
    try {
      const connection = await this.#source.open(from)
      if (this.#closed) return connection.close()
      this.#connections.set(key, connection)
      await connection.subscribe(this.#pattern, (channel, text) => this.#onMessage({ from, channel, text }))
    } catch {
      if (this.#connections.get(key) === undefined) this.#connections.delete(key)
    }
  }
}
