import type { NetworkPath } from '../explorer/connect/network-path.ts'
import type { NodeAddress } from '../explorer/hop-trace.ts'
import { type Greeting, keyOf } from './greeting.ts'
import { NodeLink } from './node-link.ts'

/** At most one link to each node, all with the same greeting. A link that was lost is replaced when it is needed. */
export class LinkSet {
  readonly #links = new Map<NodeAddress, NodeLink>()
  readonly #path: NetworkPath
  readonly #greeting: Greeting

  constructor(path: NetworkPath, greeting: Greeting) {
    this.#path = path
    this.#greeting = greeting
  }

  /** @param node from {@link SlotMap}, which has one object for each address */
  to(node: NodeAddress): NodeLink {
    const known = this.#links.get(node)
    if (known !== undefined) return known
    const link = new NodeLink(node, this.#path, this.#greeting)
    this.#links.set(node, link)
    link.onClosed(() => this.#links.delete(node))
    return link
  }

  closeIfSilent(node: NodeAddress): void {
    this.#links.get(node)?.closeIfSilent()
  }

  close(): void {
    for (const link of this.#links.values()) link.close()
  }
}

/** An application that connects anew for each request finds the links still open. */
const LINGER_MS = 5000

interface Share {
  readonly links: LinkSet
  userCount: number
  timer: NodeJS.Timeout | undefined
}

/**
 * Links that connections of applications share. A node then gets the commands of many in one packet and answers them in one, which saves
 * most of the system calls that a proxy adds.
 */
export class LinkPool {
  readonly #shares = new Map<string, Share>()
  readonly #path: NetworkPath

  constructor(path: NetworkPath) {
    this.#path = path
  }

  /** The links for a greeting, until `release` is called. The caller must have seen a node accept that greeting just now. */
  borrow(greeting: Greeting): { readonly links: LinkSet; release(): void } {
    const key = keyOf(greeting)
    const share = this.#shares.get(key) ?? { links: new LinkSet(this.#path, greeting), userCount: 0, timer: undefined }
    this.#shares.set(key, share)
    share.userCount++
    clearTimeout(share.timer)
    const end = (): void => {
      share.links.close()
      this.#shares.delete(key)
    }
    return {
      links: share.links,
      release: () => {
        if (--share.userCount === 0) share.timer = setTimeout(end, LINGER_MS).unref()
      },
    }
  }

  closeIfSilent(node: NodeAddress): void {
    for (const { links } of this.#shares.values()) links.closeIfSilent(node)
  }

  close(): void {
    for (const { links, timer } of this.#shares.values()) {
      clearTimeout(timer)
      links.close()
    }
    this.#shares.clear()
  }
}
