import { formatAddress, type NodeAddress } from '../shared/address.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import type { NetworkPath } from '../client/transport/network-path.ts'
import type { Credentials } from '../client/credentials.ts'
import type { WatchConnection } from './watch-connection.ts'

export interface WatchConnectionsOptions {
  readonly path: NetworkPath
  readonly credentials: Credentials | undefined
  readonly timeoutMs: number
}

/** The connections of one watch: one to each node for questions, and others for messages. */
export class WatchConnections {
  readonly #options: WatchConnectionsOptions
  readonly #byAddress = new Map<string, Promise<WatchConnection>>()
  #closed = false

  constructor(options: WatchConnectionsOptions) {
    this.#options = options
  }

  /** The connection for questions to a node. Everyone who asks that node shares it, also while it is being opened. @throws ConnectFailure */
  async to(address: NodeAddress): Promise<WatchConnection> {
    const key = formatAddress(address)
    const known = this.#byAddress.get(key)
    if (known !== undefined && (await known).isOpen) return known
    // Somebody else may have opened a new one in the meantime.
    if (this.#byAddress.get(key) !== known) return this.to(address)
    const opening = this.open(address)
    this.#byAddress.set(key, opening)
    opening.catch(() => this.#byAddress.delete(key))
    return opening
  }

  /** Opens a connection that is not shared. The caller closes it. @throws ConnectFailure, also for machines that only the servers name */
  async open(address: NodeAddress): Promise<WatchConnection> {
    const { path } = this.#options
    if (path.isForeign(address)) throw new ConnectFailure('foreign', address, '')
    // Loading ioredis would delay every start of the app.
    const { WatchConnection } = await import('./watch-connection.ts')
    const opened = await WatchConnection.open({ address, ...this.#options })
    if (this.#closed) opened.close()
    return opened
  }

  close(): void {
    this.#closed = true
    for (const opening of this.#byAddress.values())
      void opening.then(
        (connection) => connection.close(),
        () => undefined,
      )
    this.#byAddress.clear()
  }
}
