import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { factsOf } from '../command-facts.ts'
import type { SlotMap } from '../slot-map.ts'

/** Clients that close right after they write would otherwise be served one by one, and more slowly than they come. */
const BETWEEN_CLOSING_MS = 50

interface Hold {
  /** Goes up with each client that closes. */
  readonly number: number
  readonly keys: ReadonlySet<Bytes>
  /** It has a write without keys, such as FLUSHALL. */
  readonly isForAll: boolean
  readonly wakers: Set<() => void>
}

export interface ClosingClient {
  unfinishedRequests(): Iterable<readonly Bytes[]>
}

/** A request that waits. It waits only for clients that had closed before it came. */
export interface Ticket {
  readonly lastHold: number
  readonly sinceMs: number
  readonly wake: () => void
}

/**
 * The keys that clients which have closed are still about to write. A server runs such commands before those that reach it later. The proxy
 * may first have to connect or to follow a redirect, so later commands on these keys, reads too, wait for a while.
 */
export class ClosingClients {
  /** In the order in which they closed. */
  readonly #holds = new Map<ClosingClient, Hold>()
  readonly #map: Pick<SlotMap, 'commands'>
  #lastHold = 0

  constructor(map: Pick<SlotMap, 'commands'>) {
    this.#map = map
  }

  get isEmpty(): boolean {
    return this.#holds.size === 0
  }

  hold(client: ClosingClient): void {
    const writes = this.#writesOf(client)
    if (writes.isForAll || writes.keys.size > 0)
      this.#holds.set(client, { ...writes, number: ++this.#lastHold, wakers: new Set() })
  }

  /** Nobody waits for this client any longer. */
  release(client: ClosingClient): void {
    const hold = this.#holds.get(client)
    this.#holds.delete(client)
    for (const wake of hold?.wakers ?? []) wake()
  }

  /** @param wake is called when the wait may be over */
  ticket(wake: () => void): Ticket {
    return { lastHold: this.#lastHold, sinceMs: performance.now(), wake }
  }

  /** @param isClosing the request's own client has closed too */
  mustWait(
    { lastHold, sinceMs, wake }: Ticket,
    args: readonly Bytes[],
    client: ClosingClient,
    isClosing: boolean,
  ): boolean {
    const leftMs = sinceMs + BETWEEN_CLOSING_MS - performance.now()
    const { keys } = factsOf(asciiLower(args[0]!), args, this.#map.commands)
    if ((isClosing && leftMs <= 0) || (keys.length === 0 && !this.#writes(args))) return false
    for (const [other, hold] of this.#holds) {
      if (other === client || hold.number > lastHold) return false
      if (!hold.isForAll && keys.length > 0 && !keys.some((key) => hold.keys.has(key))) continue
      hold.wakers.add(wake)
      if (isClosing) setTimeout(wake, leftMs + 1)
      return true
    }
    return false
  }

  #writesOf(client: ClosingClient): Pick<Hold, 'keys' | 'isForAll'> {
    const keys = new Set<Bytes>()
    let isForAll = false
    for (const args of client.unfinishedRequests()) {
      const command = factsOf(asciiLower(args[0]!), args, this.#map.commands)
      if (!command.isRead) for (const key of command.keys) keys.add(key)
      isForAll ||= command.keys.length === 0 && this.#writes(args)
    }
    return { keys, isForAll }
  }

  #writes(args: readonly Bytes[]): boolean {
    return this.#map.commands.flagsOf(args).has('write')
  }
}
