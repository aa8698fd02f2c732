interface Entry {
  readonly atMs: number
  readonly order: number
  readonly run: () => void
}

/** Virtual time: runs what is due in order, and jumps from one moment to the next. */
export class TimedQueue {
  nowMs: number
  #entries: Entry[] = []
  #order = 0

  constructor(startMs: number) {
    this.nowMs = startMs
  }

  after(delayMs: number, run: () => void): void {
    const entry = { atMs: this.nowMs + delayMs, order: this.#order++, run }
    let at = this.#entries.length
    while (at > 0 && this.#entries[at - 1]!.atMs > entry.atMs) at--
    this.#entries.splice(at, 0, entry)
  }

  /** Runs everything that is due within the next `ms`. */
  run(ms: number): void {
    const endMs = this.nowMs + ms
    while (this.#entries.length > 0 && this.#entries[0]!.atMs <= endMs) {
      const { atMs, run } = this.#entries.shift()!
      this.nowMs = Math.max(this.nowMs, atMs)
      run()
    }
    this.nowMs = endMs
  }
}
