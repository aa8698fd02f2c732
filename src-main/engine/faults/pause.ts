import type { Cancel, Clock } from '../ports/clock.ts'

/** Holds back all that would wake a node, as SIGSTOP does for a process, and lets it go in the order in which it came. */
export class Pause {
  #held: (() => void)[] | undefined

  get isOn(): boolean {
    return this.#held !== undefined
  }

  start(): void {
    this.#held ??= []
  }

  end(): void {
    const held = this.#held ?? []
    this.#held = undefined
    for (const run of held) run()
  }

  /** For a node that is killed: what has waited never happens. */
  drop(): void {
    this.#held = undefined
  }

  readonly after = (run: () => void): void => {
    if (this.#held === undefined) run()
    else this.#held.push(run)
  }

  /** A clock whose timers wait for the end of the pause. Its time goes on. A timer that repeats fires once for all that it has missed. */
  clockOf(clock: Clock): Clock {
    const gated =
      (set: 'setTimeout' | 'setInterval') =>
      (run: () => void, delayMs: number): Cancel => {
        let isDue = false
        const fire = (): void => {
          if (!isDue) return
          isDue = false
          run()
        }
        const cancel = clock[set](() => {
          if (isDue) return
          isDue = true
          this.after(fire)
        }, delayMs)
        return () => {
          isDue = false
          cancel()
        }
      }
    return {
      nowMs: () => clock.nowMs(),
      monotonicMs: () => clock.monotonicMs(),
      setTimeout: gated('setTimeout'),
      setInterval: gated('setInterval'),
    }
  }
}
