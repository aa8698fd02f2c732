import type { RunningTime } from './running-time.ts'

/** A socket that is read for so long without a pause has nothing left from before the pause. */
const CAUGHT_UP_MS = 100

/** Tells when a client's bytes have arrived. Those that are read after a pause may have been waiting since it began. */
export class ArrivalClock {
  readonly #time: RunningTime
  #behindSinceMs: number | undefined
  #resumedAtMs = 0

  constructor(time: RunningTime) {
    this.#time = time
  }

  /** For what is read now, by `performance.now()`. */
  get arrivedAtMs(): number {
    return this.#behindSinceMs !== undefined && this.#time.nowMs - this.#resumedAtMs <= CAUGHT_UP_MS
      ? this.#behindSinceMs
      : performance.now()
  }

  notePause(): void {
    this.#behindSinceMs = this.arrivedAtMs
  }

  noteResume(): void {
    this.#resumedAtMs = this.#time.nowMs
  }
}
