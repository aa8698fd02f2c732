import { setTimeout as delay } from 'node:timers/promises'
import { until as untilWithoutPauses } from '../tools/support/until.ts'

/* A question to the page takes some 10 ms of CPU time, so these ask less often than tests of servers do. */

const LONGEST_PAUSE_MS = 300

/** For `expect.poll`, and for Playwright's waits that may take long. */
export const WAIT = { timeout: 60_000, interval: 200 }

/** The usual `until`, with pauses that grow with the time that it has waited. */
export const until: typeof untilWithoutPauses = (what, holds, timeoutMs) => {
  const startedAtMs = performance.now()
  const afterPause = (): Promise<void> => delay(Math.min((performance.now() - startedAtMs) / 3, LONGEST_PAUSE_MS))
  return untilWithoutPauses(what, () => afterPause().then(holds), timeoutMs)
}
