import type { Bytes } from '../../engine/bytes.ts'
import { type CommandFacts, isScript } from '../command-facts.ts'
import { errorReply } from '../replies.ts'

export const OVERTAKEN_BY_OTHER = errorReply('TRYAGAIN This command has waited for a node, and would now overwrite what another client has written since. It has not run.')

/** A command that has waited less is simply concurrent with the others. */
const LEAST_WAIT_MS = 100
const KEY_BYTES = 80
/** They add to a value, take from it, or depend on it, and undo no other client's write. */
const KEEPING = /^((h|z)?(incr|decr)(by|byfloat)?|[lr]pushx?|[sx]add|pfadd|append|h?setnx|b?([lrsz]m?pop(min|max|lpush)?|lmove)|x(ack|readgroup|claim|autoclaim)|s?publish|s?(un)?subscribe|watch|exec)$/

/**
 * The keys that are written while some client waits for a node. A server runs commands as they arrive. The proxy holds those of one client and
 * serves the others, so a held write could undo a later one that was acknowledged. Many clients give up on a command without closing.
 */
export class LaterWrites {
  /** When the last write to each key had reached the proxy. */
  readonly #arrivals = new Map<Bytes, number>()
  readonly #mostBytes: number
  #heldBytes = 0
  /** Keys up to this arrival were too many to keep, so all count as written. */
  #forgottenAtMs = -Infinity
  #lastArrivalMs = -Infinity
  #isWatching = false

  constructor(mostBytes: number) {
    this.#mostBytes = mostBytes
  }

  /** @param isWatching whether any client has commands that have waited */
  watch(isWatching: boolean): void {
    this.#isWatching = isWatching
    if (!isWatching) this.#forget(-Infinity)
  }

  /** For a command that a node has run. */
  note({ keys, isRead }: CommandFacts, arrivedAtMs: number): void {
    if (!this.#isWatching || isRead) return
    if (keys.length > 0) this.#lastArrivalMs = Math.max(arrivedAtMs, this.#lastArrivalMs)
    for (const key of keys) {
      const known = this.#arrivals.get(key)
      if (known === undefined) this.#heldBytes += key.length + KEY_BYTES
      this.#arrivals.set(key, Math.max(arrivedAtMs, known ?? 0))
    }
    if (this.#heldBytes > this.#mostBytes) this.#forget(performance.now())
  }

  isOvertaken({ name, keys, isRead }: CommandFacts, arrivedAtMs: number): boolean {
    if (!this.#isWatching || isRead || KEEPING.test(name) || isScript(name)) return false
    if (name === 'flushall' || name === 'flushdb') return this.#lastArrivalMs - arrivedAtMs > LEAST_WAIT_MS
    return keys.some((key) => (this.#arrivals.get(key) ?? this.#forgottenAtMs) - arrivedAtMs > LEAST_WAIT_MS)
  }

  #forget(atMs: number): void {
    this.#arrivals.clear()
    this.#heldBytes = 0
    this.#forgottenAtMs = atMs
  }
}
