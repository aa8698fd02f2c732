import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import type { NetworkPath } from '../../client/transport/network-path.ts'
import type { Credentials } from '../../client/credentials.ts'
import { NodeConnection } from '../../client/node-connection.ts'
import { Pace } from './pace.ts'

/** A node, and the state that a connection to it has for all its life. */
export interface PoolTarget {
  readonly address: NodeAddress
  readonly db: number
  /** A replica in a cluster redirects all reads until it is sent READONLY. */
  readonly isClusterReplica: boolean
}

const REPLY_LIMIT_MS = 10_000

/** The sockets and paces that all keyspaces of one connection share. No socket ever changes its database. */
export class NodePool {
  readonly #path: NetworkPath
  readonly #credentials: Credentials | undefined
  readonly #shared = new Map<string, Promise<NodeConnection>>()
  readonly #opened = new Set<NodeConnection>()
  readonly #paces = new Map<string, Pace>()
  #isClosed = false

  constructor(path: NetworkPath, credentials: Credentials | undefined) {
    this.#path = path
    this.#credentials = credentials
  }

  get isClosed(): boolean {
    return this.#isClosed
  }

  paceOf(address: NodeAddress): Pace {
    const name = formatAddress(address)
    if (!this.#paces.has(name)) this.#paces.set(name, new Pace())
    return this.#paces.get(name)!
  }

  /** @throws ConnectFailure */
  async sharedTo(target: PoolTarget): Promise<NodeConnection> {
    const name = `${formatAddress(target.address)} ${target.db} ${target.isClusterReplica}`
    const known = this.#shared.get(name)
    if (known !== undefined) return known
    const opening = this.open(target)
    const forget = (): void => void this.#shared.delete(name)
    this.#shared.set(name, opening)
    opening.then((connection) => connection.onClosed(forget), forget)
    return opening
  }

  /** @throws ConnectFailure, also if the database can't be selected */
  async open({ address, db, isClusterReplica }: PoolTarget): Promise<NodeConnection> {
    if (this.#path.isForeign(address))
      throw new ConnectFailure('foreign', address, 'not asked, as it is another machine than the one you connected to')
    const connection = this.#isClosed
      ? undefined
      : await NodeConnection.open({
          address,
          db,
          path: this.#path,
          credentials: this.#credentials,
          commandTimeoutMs: REPLY_LIMIT_MS,
        })
    if (connection === undefined || this.#isClosed) {
      connection?.close()
      throw new ConnectFailure('lost', address, 'Connection closed')
    }
    this.#opened.add(connection)
    connection.onClosed(() => this.#opened.delete(connection))
    // If it is refused, each read says that it was redirected to the primary, which is down.
    if (isClusterReplica) await connection.send(['READONLY'])
    return connection
  }

  close(): void {
    this.#isClosed = true
    for (const connection of [...this.#opened]) connection.close()
  }
}
