const MAX_DEAD_ITEMS = 1024

/** A queue. An array's own `shift` moves all other items up, which a long pipeline can't afford. */
export class Fifo<T> {
  #items: (T | undefined)[] = []
  #at = 0

  get size(): number {
    return this.#items.length - this.#at
  }

  get first(): T | undefined {
    return this.#items[this.#at]
  }

  *[Symbol.iterator](): Generator<T> {
    for (let at = this.#at; at < this.#items.length; at++) yield this.#items[at]!
  }

  push(item: T): void {
    this.#items.push(item)
  }

  shift(): T | undefined {
    const item = this.#items[this.#at]
    if (item === undefined) return undefined
    this.#items[this.#at++] = undefined
    if (this.#at > MAX_DEAD_ITEMS && this.#at > this.size) {
      this.#items = this.#items.slice(this.#at)
      this.#at = 0
    }
    return item
  }
}
