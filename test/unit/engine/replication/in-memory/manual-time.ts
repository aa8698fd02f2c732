import type { Cancel, Clock } from '../../../../../src-main/engine/ports/clock.ts'

/** The two clocks of a machine have nothing in common. */
const START_MS = 1_700_000_000_000
const START_MONOTONIC_MS = 5000
const MAX_TURNS = 200_000

interface Timer {
  atMs: number
  readonly run: () => void
  readonly periodMs: number | undefined
}

/** Time that stands still until a test lets it pass. What is put off for a turn waits for that as well. */
export class ManualTime implements Clock {
  private elapsedMs = 0
  private readonly timers = new Set<Timer>()
  private waiting: (() => void)[] = []

  /** As setImmediate: after all that waits already. */
  readonly soon = (run: () => void): void => void this.waiting.push(run)

  nowMs(): number {
    return START_MS + this.elapsedMs
  }

  monotonicMs(): number {
    return START_MONOTONIC_MS + this.elapsedMs
  }

  setTimeout(run: () => void, delayMs: number): Cancel {
    return this.add({ atMs: this.elapsedMs + delayMs, run, periodMs: undefined })
  }

  setInterval(run: () => void, periodMs: number): Cancel {
    return this.add({ atMs: this.elapsedMs + periodMs, run, periodMs })
  }

  /** One turn: what was put off before it. */
  turn(): void {
    const due = this.waiting
    this.waiting = []
    for (const run of due) run()
  }

  /** Turn after turn until nothing is left to do at this moment. */
  settle(): void {
    for (let turns = 0; this.waiting.length > 0; turns++) {
      if (turns === MAX_TURNS) throw new Error('There is always something left to do.')
      this.turn()
    }
  }

  /** Lets time pass; each timer runs at its moment. */
  pass(ms: number): void {
    const end = this.elapsedMs + ms
    this.settle()
    for (let next = this.nextTimer(end); next !== undefined; next = this.nextTimer(end)) {
      this.elapsedMs = Math.max(this.elapsedMs, next.atMs)
      if (next.periodMs === undefined) this.timers.delete(next)
      else next.atMs += next.periodMs
      next.run()
      this.settle()
    }
    this.elapsedMs = end
  }

  /** Timers that are set. */
  get timerCount(): number {
    return this.timers.size
  }

  private add(timer: Timer): Cancel {
    this.timers.add(timer)
    return () => void this.timers.delete(timer)
  }

  private nextTimer(endMs: number): Timer | undefined {
    let next: Timer | undefined
    for (const timer of this.timers)
      if (timer.atMs <= endMs && (next === undefined || timer.atMs < next.atMs)) next = timer
    return next
  }
}
