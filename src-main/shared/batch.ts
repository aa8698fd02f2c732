/** Collects items that come shortly after each other, and hands them over together. */
export class Batch<T> {
  readonly #waitMs: number
  readonly #onFull: (items: readonly T[]) => void
  #items: T[] = []
  #timer: NodeJS.Timeout | undefined

  /** @param waitMs how long to wait for more after the first item */
  constructor(waitMs: number, onFull: (items: readonly T[]) => void) {
    this.#waitMs = waitMs
    this.#onFull = onFull
  }

  add(item: T): void {
    this.#items.push(item)
    this.#timer ??= setTimeout(() => {
      const items = this.#items
      this.drop()
      this.#onFull(items)
    }, this.#waitMs)
  }

  /** Forgets what was collected. */
  drop(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    this.#items = []
  }
}
