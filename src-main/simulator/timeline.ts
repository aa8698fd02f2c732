/** The events of one point in time, in the order of their scheduling. */
interface Moment {
  readonly atMs: number
  /** Those that have run are let go, with the messages that they hold. */
  readonly runs: ((() => void) | undefined)[]
  nextAt: number
}

/**
 * Virtual time: events ordered by (time, order of scheduling). Nothing else ever makes time pass. A large cluster has
 * thousands of events in each millisecond, so the heap holds moments and not single events.
 */
export class Timeline {
  nowMs = 0
  /** Events run so far. */
  ran = 0
  readonly #heap: Moment[] = []
  readonly #moments = new Map<number, Moment>()
  #scheduled = 0

  get pending(): number {
    return this.#scheduled - this.ran
  }

  after(delayMs: number, run: () => void): void {
    this.at(this.nowMs + Math.max(0, delayMs), run)
  }

  at(atMs: number, run: () => void): void {
    const dueMs = Math.max(atMs, this.nowMs)
    this.#scheduled++
    const known = this.#moments.get(dueMs)
    if (known) return void known.runs.push(run)
    const moment = { atMs: dueMs, runs: [run], nextAt: 0 }
    this.#moments.set(dueMs, moment)
    this.#heap.push(moment)
    this.#rise(this.#heap.length - 1)
  }

  /** Runs everything up to `untilMs`, or until `stop` answers true after an event; time then stands at the last event. */
  runUntil(untilMs: number, stop?: () => boolean): void {
    for (;;) {
      const moment = this.#heap[0]
      if (!moment || moment.atMs > untilMs) break
      const run = this.#takeNext(moment)
      this.nowMs = moment.atMs
      this.ran++
      run()
      if (stop?.()) return
    }
    this.nowMs = Math.max(this.nowMs, untilMs)
  }

  #takeNext(first: Moment): () => void {
    const run = first.runs[first.nextAt] as () => void
    first.runs[first.nextAt++] = undefined
    if (first.nextAt === first.runs.length) {
      this.#moments.delete(first.atMs)
      this.#dropFirst()
    }
    return run
  }

  #dropFirst(): void {
    const last = this.#heap.pop()
    if (last === undefined || this.#heap.length === 0) return
    this.#heap[0] = last
    this.#sink(0)
  }

  #rise(from: number): void {
    const heap = this.#heap
    let at = from
    const moment = heap[at] as Moment
    while (at > 0) {
      const parentAt = (at - 1) >> 1
      const parent = heap[parentAt] as Moment
      if (parent.atMs < moment.atMs) break
      heap[at] = parent
      at = parentAt
    }
    heap[at] = moment
  }

  #sink(from: number): void {
    const heap = this.#heap
    let at = from
    const moment = heap[at] as Moment
    for (;;) {
      let childAt = at * 2 + 1
      if (childAt >= heap.length) break
      if (childAt + 1 < heap.length && (heap[childAt + 1] as Moment).atMs < (heap[childAt] as Moment).atMs) childAt++
      const child = heap[childAt] as Moment
      if (moment.atMs < child.atMs) break
      heap[at] = child
      at = childAt
    }
    heap[at] = moment
  }
}
