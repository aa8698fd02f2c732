import type { Bytes } from '../../engine/bytes.ts'

const KEY_BYTES = 80
const KEPT_SHARE = 0.75

/** When the last write to each key had reached the proxy. For a key, `undefined` stands for all of them. */
export class LaterWrites {
  /** The least recently written first. */
  readonly #arrivals = new Map<Bytes, number>()
  readonly #mostBytes: number
  #heldBytes = 0
  /** Every key counts as written by then: all were flushed, or there were too many to keep. */
  #allAtMs = -Infinity
  #anyAtMs = -Infinity

  constructor(mostBytes: number) {
    this.#mostBytes = mostBytes
  }

  note(key: Bytes | undefined, arrivedAtMs: number): void {
    this.#anyAtMs = Math.max(arrivedAtMs, this.#anyAtMs)
    if (key === undefined) return void (this.#allAtMs = Math.max(arrivedAtMs, this.#allAtMs))
    const knownMs = this.#arrivals.get(key)
    if (!this.#arrivals.delete(key)) this.#heldBytes += key.length + KEY_BYTES
    this.#arrivals.set(key, Math.max(arrivedAtMs, knownMs ?? -Infinity))
    if (this.#heldBytes > this.#mostBytes) this.#forgetOldest()
  }

  /** @param key undefined for the last write to any key */
  lastArrivalMs(key: Bytes | undefined): number {
    return key === undefined ? this.#anyAtMs : Math.max(this.#arrivals.get(key) ?? -Infinity, this.#allAtMs)
  }

  clear(): void {
    this.#arrivals.clear()
    this.#heldBytes = 0
    this.#allAtMs = this.#anyAtMs = -Infinity
  }

  #forgetOldest(): void {
    for (const [key, arrivedAtMs] of this.#arrivals) {
      if (this.#heldBytes <= this.#mostBytes * KEPT_SHARE) return
      this.#arrivals.delete(key)
      this.#heldBytes -= key.length + KEY_BYTES
      this.#allAtMs = Math.max(arrivedAtMs, this.#allAtMs)
    }
  }
}
