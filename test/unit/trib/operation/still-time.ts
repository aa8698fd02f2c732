import { vi } from 'vitest'

/** From now on time passes only when a test lets it, also for who waits by node:timers/promises. `vi.useRealTimers()` ends it. */
export function stopTime(): void {
  vi.useFakeTimers({ fakeNodeBuiltins: true })
}

/** Lets time pass until something has come to an end. @returns how many milliseconds that took */
export async function passTimeUntil(end: Promise<unknown>, stepMs = 5): Promise<number> {
  let isOver = false
  const over = (): void => void (isOver = true)
  end.then(over, over)
  const startedAt = performance.now()
  while (!isOver) await vi.advanceTimersByTimeAsync(stepMs)
  return performance.now() - startedAt
}
