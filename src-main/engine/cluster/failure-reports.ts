const NO_REPORT = Infinity
const FIRST_CAPACITY = 8

/**
 * Who reports one node as failing, and when each of them last did. A simulated cluster of a thousand has 36 million reports, so
 * they are times in an array, by the number of the reporter.
 */
export class FailureReports {
  #size = 0
  #reportedMs = new Float64Array(FIRST_CAPACITY).fill(NO_REPORT)
  /** No report is older. Until this one expires, there is no need to go through the hundreds of a large cluster. */
  #oldestMs = Infinity

  get size(): number {
    return this.#size
  }

  /** Returns whether the reporter is a new one. */
  add(reporter: number, nowMs: number): boolean {
    while (reporter >= this.#reportedMs.length) this.#grow()
    const isNew = this.#reportedMs[reporter] === NO_REPORT
    this.#reportedMs[reporter] = nowMs
    if (nowMs < this.#oldestMs) this.#oldestMs = nowMs
    if (isNew) this.#size++
    return isNew
  }

  /** Returns whether there was such a report. */
  delete(reporter: number): boolean {
    if (reporter >= this.#reportedMs.length || this.#reportedMs[reporter] === NO_REPORT) return false
    this.#reportedMs[reporter] = NO_REPORT
    this.#size--
    return true
  }

  expireBefore(limitMs: number): void {
    if (this.#oldestMs >= limitMs) return
    let oldestMs = Infinity
    for (let reporter = 0; reporter < this.#reportedMs.length; reporter++) {
      const reportedMs = this.#reportedMs[reporter]!
      if (reportedMs < limitMs) this.delete(reporter)
      else oldestMs = Math.min(oldestMs, reportedMs)
    }
    this.#oldestMs = oldestMs
  }

  #grow(): void {
    const larger = new Float64Array(2 * this.#reportedMs.length).fill(NO_REPORT)
    larger.set(this.#reportedMs)
    this.#reportedMs = larger
  }
}
