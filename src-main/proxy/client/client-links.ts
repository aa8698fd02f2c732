import type { NetworkPath } from '../../explorer/connect/network-path.ts'
import type { NodeAddress } from '../../explorer/hop-trace.ts'
import type { Greeting } from '../greeting.ts'
import { NodeLink } from '../node-link.ts'

/** A paused link notices that its node has closed it only once it has read all that came before. */
const RECENT_MS = 5000

/** All links of one client. No other client uses them, so each node sees its login, and applies its limits to it alone. */
export class ClientLinks {
  readonly #links = new Set<NodeLink>()
  readonly #path: NetworkPath
  readonly #onTraffic: () => void
  #isPaused = false
  #resumedAtMs = -Infinity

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

  get wasPausedRecently(): boolean {
    return this.#isPaused || performance.now() - this.#resumedAtMs < RECENT_MS
  }

  open(node: NodeAddress, greeting: Greeting): NodeLink {
    const link = new NodeLink(node, this.#path, greeting, this.#onTraffic)
    link.setPaused(this.#isPaused)
    this.#links.add(link)
    link.onClosed(() => this.#links.delete(link))
    return link
  }

  /** While they are paused, replies and messages stay with the nodes. */
  setPaused(isPaused: boolean): void {
    if (isPaused === this.#isPaused) return
    this.#isPaused = isPaused
    this.#resumedAtMs = performance.now()
    for (const link of this.#links) link.setPaused(isPaused)
  }

  /** The commands that wait for these links are never sent. */
  closeConnecting(): void {
    for (const link of [...this.#links]) if (!link.isOpen) link.close()
  }

  close(): void {
    for (const link of [...this.#links]) link.close()
  }
}
