import { createHash } from 'node:crypto'
import type { Bytes } from '../../shared/bytes.ts'
import { Fifo } from '../fifo.ts'

/** A published message has reached all nodes by then. */
const SPREAD_MS = 500
const MAX_REMEMBERED = 4096
const ENTRY_BYTES = 256

interface Seen {
  readonly id: Bytes
  readonly atMs: number
}

/** How often each link has brought one message lately, and how often it was passed on. */
interface Counts {
  readonly byLink: Map<object, number>
  passed: number
}

/**
 * Keyspace notifications are fetched from all primaries, and each comes from one of them. What a client publishes to such a channel looks
 * the same, but comes from all.
 */
export class MessageCopies {
  readonly #counts = new Map<Bytes, Counts>()
  readonly #order = new Fifo<Seen>()

  get heldBytes(): number {
    return this.#order.size * ENTRY_BYTES
  }

  /** @returns true if another link has just brought the same message, and this one has not */
  isCopy(message: Bytes, link: object, nowMs: number): boolean {
    this.#forgetUntil(nowMs - SPREAD_MS)
    const id = createHash('sha1').update(message, 'latin1').digest('base64')
    const counts = this.#counts.get(id) ?? { byLink: new Map<object, number>(), passed: 0 }
    if (counts.passed === 0) this.#order.push({ id, atMs: nowMs })
    this.#counts.set(id, counts)
    const count = (counts.byLink.get(link) ?? 0) + 1
    counts.byLink.set(link, count)
    if (count <= counts.passed) return true
    counts.passed = count
    return false
  }

  #forgetUntil(oldestMs: number): void {
    while (this.#order.size > MAX_REMEMBERED || (this.#order.first?.atMs ?? Infinity) < oldestMs)
      this.#counts.delete(this.#order.shift()!.id)
  }
}
