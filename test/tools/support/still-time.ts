import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers/promises'
import { onTestFinished, vi } from 'vitest'

const real = timers.setTimeout

/**
 * For the test that runs, also from beforeEach: the clock stands still but for those who wait (node:timers/promises), and their waiting takes no time.
 * Unlike vi.mock it reaches modules that another test file has loaded already.
 * `ageMs` is how long the clock has run: much of the source remembers when it did something last, and 0 is just now. With `stopsTimeouts` the
 * limits of commands follow it, too.
 */
export function useStillTime({ ageMs = 0, stopsTimeouts = false } = {}): void {
  vi.useFakeTimers({ toFake: stopsTimeouts ? ['performance', 'setTimeout', 'clearTimeout'] : ['performance'] })
  vi.advanceTimersByTime(ageMs)
  waitBy(pause as typeof real)
  onTestFinished(() => {
    waitBy(real)
    vi.useRealTimers()
  })
}

async function pause(ms = 0): Promise<void> {
  vi.advanceTimersByTime(ms)
  await new Promise((resolve) => setImmediate(resolve))
}

function waitBy(setTimeout: typeof real): void {
  timers.setTimeout = setTimeout
  syncBuiltinESMExports()
}
