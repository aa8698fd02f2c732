import type { NetworkPath } from '../../client/transport/network-path.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { Greeting } from '../greeting.ts'
import { NodeLink } from '../node-link.ts'

/*
 * Sharing links between clients would save system calls. But a shared link outlives a change of the password, and a
 * node that closes it for one client's fault hits all. With its own links, a client that doesn't read leaves its
 * replies at the node.
 */

/** All links of one client. No other client uses them, so each node sees its login, and applies its limits to it alone. */
export class ClientLinks {
  readonly #links = new Set<NodeLink>()
  readonly #path: NetworkPath
  readonly #onTraffic: () => void
  #isPaused = false
  #only: NodeLink | undefined
  #mustRead = false

  /** @param onTraffic a link has received something, or has room again */
  constructor(path: NetworkPath, onTraffic: () => void) {
    this.#path = path
    this.#onTraffic = onTraffic
  }

  get heldBytes(): number {
    let sum = 0
    for (const link of this.#links) sum += link.heldBytes
    return sum
  }

  get isConnecting(): boolean {
    return [...this.#links].some((link) => !link.isOpen)
  }

  open(node: NodeAddress, greeting: Greeting): NodeLink {
    const link = new NodeLink(node, this.#path, greeting, this.#onTraffic)
    link.setPaused(this.#isPaused && !this.#mustRead)
    this.#links.add(link)
    link.onClosed(() => this.#links.delete(link))
    return link
  }

  /** While they are paused, replies and messages stay with the nodes. @param only no other link is read */
  setPaused(isPaused: boolean, only: NodeLink | undefined): void {
    if (isPaused === this.#isPaused && only === this.#only) return
    this.#isPaused = isPaused
    this.#only = only
    this.#applyPause()
  }

  /** For a command with short replies that other clients wait for. They are read even if this client doesn't read. */
  async withoutPause<T>(work: () => Promise<T> | T): Promise<T> {
    this.#mustRead = true
    this.#applyPause()
    try {
      return await work()
    } finally {
      this.#mustRead = false
      this.#applyPause()
    }
  }

  /** What waits for a link is never sent. Each node learns that the client has gone, and drops what it has put off, as under CLIENT PAUSE. */
  end(): void {
    for (const link of [...this.#links]) {
      if (link.isOpen) link.end()
      else link.close()
    }
  }

  close(): void {
    for (const link of [...this.#links]) link.close()
  }

  #applyPause(): void {
    for (const link of this.#links)
      link.setPaused(!this.#mustRead && (this.#isPaused || (this.#only !== undefined && link !== this.#only)))
  }
}
