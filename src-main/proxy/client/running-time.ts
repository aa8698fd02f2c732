const TICK_MS = 10

/** A clock that stands still while the proxy does. A client has not given up just because the proxy was too busy to read its close. */
export class RunningTime {
  nowMs = 0
  readonly #timer = setInterval(() => (this.nowMs += TICK_MS), TICK_MS)

  close(): void {
    clearInterval(this.#timer)
  }
}
