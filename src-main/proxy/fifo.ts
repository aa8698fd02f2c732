/** Capacities are powers of two. */
const MIN_CAPACITY = 4
/** A queue that has become empty keeps so much room. */
const MAX_IDLE_CAPACITY = 64

/** A queue in a ring buffer. An array's own `shift` moves all other items up, which a long pipeline can't afford. */
export class Fifo<T> {
  #items = emptyPlaces<T>(MIN_CAPACITY)
  #at = 0
  #size = 0

  get size(): number {
    return this.#size
  }

  get first(): T | undefined {
    return this.#items[this.#at]
  }

  *[Symbol.iterator](): Generator<T> {
    for (let index = 0; index < this.#size; index++) yield this.#items[this.#placeOf(index)]!
  }

  push(item: T): void {
    if (this.#size === this.#items.length) this.#resize(2 * this.#size)
    this.#items[this.#placeOf(this.#size++)] = item
  }

  shift(): T | undefined {
    if (this.#size === 0) return undefined
    const item = this.#items[this.#at]
    this.#items[this.#at] = undefined
    this.#at = this.#placeOf(1)
    const capacity = this.#items.length
    if (--this.#size < capacity / 4 && capacity > MAX_IDLE_CAPACITY) this.#resize(capacity / 2)
    return item
  }

  #placeOf(index: number): number {
    return (this.#at + index) & (this.#items.length - 1)
  }

  #resize(capacity: number): void {
    const items = emptyPlaces<T>(capacity)
    for (let index = 0; index < this.#size; index++) items[index] = this.#items[this.#placeOf(index)]
    this.#items = items
    this.#at = 0
  }
}

function emptyPlaces<T>(count: number): (T | undefined)[] {
  return new Array<T | undefined>(count).fill(undefined)
}
