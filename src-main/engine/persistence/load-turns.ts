import type { Config } from '../config/config.ts'
import type { Clock } from '../ports/clock.ts'
import { keyDelayOf } from '../replication/key-delay.ts'

/** How many keys or commands to load before the node handles other work. Takes a few milliseconds. */
const STEPS_PER_TURN = 2000

/** A load in progress. Each step loads a key or a command, and yields the bytes read so far. Throws if the files are damaged. */
export type LoadSteps = Iterator<number, void>

/** How far a load has got, for INFO. */
export interface LoadProgress {
  /** Unix milliseconds. */
  readonly startedAtMs: number
  readonly totalBytes: number
  loadedBytes: number
}

export interface LoadTurnsDeps {
  readonly clock: Clock
  readonly config: Config
  readonly progress: LoadProgress
  /** Runs a function after pending input and output have been handled (setImmediate). */
  soon(run: () => void): void
  /** Whether the node is stopping, so that the load can end early. */
  isStopped(): boolean
}

/**
 * Runs a load in turns, so that the node can answer clients in between. The first turn starts at once, so a small dataset is there before
 * any client can ask. `key-load-delay` slows the load down, and `loading-process-events-interval-bytes` limits the length of a turn.
 * @returns false if the node was stopped before the end; rejects with whatever the load throws
 */
export async function loadInTurns(steps: LoadSteps, deps: LoadTurnsDeps): Promise<boolean> {
  while (!takeTurn(steps, deps)) {
    await pause(deps)
    if (deps.isStopped()) {
      steps.return?.()
      return false
    }
  }
  return true
}

/** The same without a break. The node serves nobody until the end. */
export function loadAtOnce(steps: LoadSteps): void {
  while (steps.next().done !== true);
}

/** Runs one turn; true if the load has ended. */
function takeTurn(steps: LoadSteps, { config, progress }: LoadTurnsDeps): boolean {
  const delay = keyDelayOf(config.integer('key-load-delay'))
  const untilBytes =
    delay === undefined ? progress.loadedBytes + config.integer('loading-process-events-interval-bytes') : Infinity
  for (let left = delay?.keys ?? STEPS_PER_TURN; left > 0 && progress.loadedBytes < untilBytes; left--) {
    const step = steps.next()
    if (step.done === true) return true
    progress.loadedBytes = step.value
  }
  return false
}

function pause({ clock, config, soon }: LoadTurnsDeps): Promise<void> {
  const delay = keyDelayOf(config.integer('key-load-delay'))
  return new Promise((resolve) => {
    if (delay === undefined) soon(resolve)
    else clock.setTimeout(resolve, delay.pauseMs)
  })
}
