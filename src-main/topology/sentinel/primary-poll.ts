import { unlessLost } from '../../client/connect-failure.ts'
import { ConnectionPool } from '../../client/connection-pool.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { bytesFromText } from '../../shared/text.ts'
import { addressIn } from './named-primary.ts'

const POLL_MS = 250
const TIMEOUT_MS = 3000
/** For a sentinel that does not answer, refuses the login or is overruled. */
const RETRY_MS = 1000

export interface PrimaryPollOptions {
  readonly group: string
  sentinels(): readonly NodeAddress[]
  open(sentinel: NodeAddress): Promise<NodeConnection>
  /** Gets each answer. @returns false if it does not count */
  onNamed(primary: NodeAddress): Promise<boolean>
}

/**
 * Asks each sentinel for the primary, again and again. A subscription to `+switch-master` would need a right that few users have, come
 * only when the failover is over, and go silent with its sentinel.
 */
export class PrimaryPoll {
  readonly #options: PrimaryPollOptions
  readonly #connections = new ConnectionPool<NodeConnection>()
  /** By address. */
  readonly #dueAtMs = new Map<string, number>()
  readonly #timer: NodeJS.Timeout

  constructor(options: PrimaryPollOptions) {
    this.#options = options
    this.#timer = setInterval(() => {
      for (const sentinel of options.sentinels()) void this.#ask(sentinel)
    }, POLL_MS)
  }

  close(): void {
    clearInterval(this.#timer)
    this.#connections.close()
  }

  async #ask(sentinel: NodeAddress): Promise<void> {
    const name = formatAddress(sentinel)
    if ((this.#dueAtMs.get(name) ?? 0) > performance.now()) return
    this.#dueAtMs.set(name, Infinity)
    const question = ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', bytesFromText(this.#options.group)]
    const opening = this.#connections.get(name, () => this.#options.open(sentinel))
    const primary = addressIn(await unlessLost(opening.then((connection) => connection.send(question, TIMEOUT_MS))))
    const counts = primary !== undefined && (await this.#options.onNamed(primary))
    this.#dueAtMs.set(name, counts ? 0 : performance.now() + RETRY_MS)
  }
}
