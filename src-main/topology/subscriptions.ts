import { unlessLost } from '../client/connect-failure.ts'
import { ConnectionPool } from '../client/connection-pool.ts'
import { formatAddress, type NodeAddress } from '../shared/address.ts'
import type { NodeConnection } from '../client/node-connection.ts'
import type { NodePool } from '../client/node-pool.ts'
import { replyBytes, replyItems } from '../resp/reply-value.ts'
import { textFromBytes } from '../shared/text.ts'

export interface PublishedMessage {
  /** The server that sent it. */
  readonly from: NodeAddress
  readonly channel: string
  readonly text: string
}

/** Listens to the messages of several servers, each over a connection of its own. */
export class Subscriptions {
  readonly #source: Pick<NodePool, 'open'>
  readonly #pattern: string
  readonly #onMessage: (message: PublishedMessage) => void
  readonly #connections = new ConnectionPool<NodeConnection>()
  #isClosed = false

  constructor(source: Pick<NodePool, 'open'>, pattern: string, onMessage: (message: PublishedMessage) => void) {
    this.#source = source
    this.#pattern = pattern
    this.#onMessage = onMessage
  }

  /** Listens to exactly these servers. Called again and again, so a server that does not answer is tried again at the next call. */
  listenTo(addresses: readonly NodeAddress[]): void {
    const wanted = new Map(addresses.map((address) => [formatAddress(address), address]))
    this.#connections.close((name) => !wanted.has(name))
    // The watch reports servers that do not answer.
    for (const [name, address] of wanted) void unlessLost(this.#connections.get(name, () => this.#subscribe(address)))
  }

  close(): void {
    this.#isClosed = true
    this.#connections.close()
  }

  /** If the user may not subscribe, the connection stays open and silent, so that the command is not sent again. */
  async #subscribe(from: NodeAddress): Promise<NodeConnection> {
    const connection = await this.#source.open(from)
    if (this.#isClosed) return connection
    connection.startStream(['PSUBSCRIBE', this.#pattern], (reply) => {
      const [kind, , channel = '', text = ''] = (replyItems(reply) ?? []).map((item) =>
        textFromBytes(replyBytes(item) ?? ''),
      )
      if (kind === 'pmessage') this.#onMessage({ from, channel, text })
    })
    return connection
  }
}
