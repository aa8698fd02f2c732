/** Who reports one node as failing, and when each of them last did. */
export class FailureReports<Reporter> {
  /** Times are counted from here, because V8 stores a small number in place and gives a large one an object of its own. */
  readonly #baseMs: number
  readonly #reportedMs = new Map<Reporter, number>()
  /** No report is older. Until this one expires, there is no need to go through the hundreds of a large cluster. */
  #oldestMs = Infinity

  constructor(nowMs: number) {
    this.#baseMs = nowMs
  }

  get size(): number {
    return this.#reportedMs.size
  }

  /** Returns whether the reporter is a new one. */
  add(reporter: Reporter, nowMs: number): boolean {
    const sizeBefore = this.size
    this.#reportedMs.set(reporter, nowMs - this.#baseMs)
    this.#oldestMs = Math.min(this.#oldestMs, nowMs)
    return this.size > sizeBefore
  }

  /** Returns whether there was such a report. */
  delete(reporter: Reporter): boolean {
    return this.#reportedMs.delete(reporter)
  }

  expireBefore(limitMs: number): void {
    if (this.#oldestMs >= limitMs) return
    this.#oldestMs = Infinity
    for (const [reporter, sinceBaseMs] of this.#reportedMs) {
      const reportedMs = this.#baseMs + sinceBaseMs
      if (reportedMs < limitMs) this.#reportedMs.delete(reporter)
      else this.#oldestMs = Math.min(this.#oldestMs, reportedMs)
    }
  }
}
