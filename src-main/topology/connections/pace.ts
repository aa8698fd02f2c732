import { setTimeout as sleep } from 'node:timers/promises'
import type { ScanLoad, ScanSpeed } from './connections-data.ts'

export const BUSY_SHARES: Readonly<Record<ScanSpeed, number>> = { gentle: 0.02, normal: 0.1, fast: 0.5 }

export interface PaceClock {
  nowMs(): number
  wait(durationMs: number): Promise<void>
}

const REAL_CLOCK: PaceClock = { nowMs: () => performance.now(), wait: (durationMs) => sleep(durationMs) }
/** Timers can't wait for less. A shorter rest is added to the next. */
const SHORTEST_REST_MS = 2
/** A node that was frozen for some seconds has not worked for us in that time. */
const LONGEST_REST_MS = 5000
const MEASURED_MS = 3000

interface Turn {
  readonly endMs: number
  readonly busyMs: number
  readonly commandCount: number
}

/** Lets the scans of one node take turns, and rests after each turn, so that together they take only a share of the node's time. */
export class Pace {
  readonly #clock: PaceClock
  #queue: Promise<unknown> = Promise.resolve()
  #freeAtMs = 0
  #turns: Turn[] = []
  /** The time on the network, which is no work for the node. */
  #roundTripMs: number | undefined

  constructor(clock: PaceClock = REAL_CLOCK) {
    this.#clock = clock
  }

  get load(): ScanLoad {
    const turns = this.#lastTurns()
    const sum = (of: (turn: Turn) => number): number => turns.reduce((total, turn) => total + of(turn), 0)
    // Each turn is measured with the rest that follows it.
    const spanMs =
      Math.max(this.#clock.nowMs(), this.#freeAtMs) - (turns[0] === undefined ? 0 : turns[0].endMs - turns[0].busyMs)
    if (turns.length === 0 || spanMs <= 0) return { commandsPerS: 0, busyShare: 0 }
    return {
      commandsPerS: Math.round((sum(({ commandCount }) => commandCount) * 1000) / spanMs),
      busyShare: sum(({ busyMs }) => busyMs) / spanMs,
    }
  }

  /** Times a command that costs the node nothing. The quickest one counts. */
  async timeRoundTrip(ping: () => Promise<unknown>): Promise<void> {
    const startMs = this.#clock.nowMs()
    await ping()
    this.#roundTripMs = Math.min(this.#roundTripMs ?? Infinity, this.#clock.nowMs() - startMs)
  }

  /** Waits for its turn, then calls `send`, which sends that many commands at once. */
  take<T>(speed: ScanSpeed, commandCount: number, send: () => Promise<T>): Promise<T> {
    const turn = this.#queue.then(() => this.#run(BUSY_SHARES[speed], commandCount, send))
    // The caller gets the failure. The next turn only needs to know that this one is over.
    this.#queue = turn.catch(() => undefined)
    return turn
  }

  async #run<T>(share: number, commandCount: number, send: () => Promise<T>): Promise<T> {
    const restMs = this.#freeAtMs - this.#clock.nowMs()
    if (restMs >= SHORTEST_REST_MS) await this.#clock.wait(restMs)
    const startMs = this.#clock.nowMs()
    const result = await send()
    const endMs = this.#clock.nowMs()
    // The round trip may have been timed in a bad moment, so it never excuses the whole turn.
    const busyMs = Math.max(endMs - startMs - (this.#roundTripMs ?? 0), Math.min((endMs - startMs) / 2, 1))
    this.#freeAtMs = Math.min(Math.max(this.#freeAtMs, startMs) + busyMs / share, endMs + LONGEST_REST_MS)
    this.#turns = [...this.#lastTurns(), { endMs, busyMs, commandCount }]
    return result
  }

  #lastTurns(): Turn[] {
    const sinceMs = this.#clock.nowMs() - MEASURED_MS
    return this.#turns.filter(({ endMs }) => endMs > sinceMs)
  }
}
