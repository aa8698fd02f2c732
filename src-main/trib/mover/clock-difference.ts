import { unixTimeMs } from '../../client/server-time.ts'
import type { TribNode } from '../trib-node.ts'

const SAMPLES = 5

/**
 * How many milliseconds the target's clock is ahead of the source's. With it, a key gets its own expiry time, not the time to live it had
 * when it was read. Both nodes are asked at once, and the quickest pair of answers counts. A difference that may come from the asking
 * itself counts as 0.
 * @returns undefined if a server doesn't tell its time
 */
export async function clockDifferenceMs(source: TribNode, target: TribNode): Promise<number | undefined> {
  let best = { tookMs: Infinity, differenceMs: 0 }
  for (let i = 0; i < SAMPLES; i++) {
    const startedAt = performance.now()
    const [here, there] = (await Promise.all([source, target].map((node) => node.send(['TIME'])))).map(unixTimeMs)
    if (here === undefined || there === undefined) return undefined
    const tookMs = performance.now() - startedAt
    if (tookMs < best.tookMs) best = { tookMs, differenceMs: there - here }
  }
  return Math.abs(best.differenceMs) <= best.tookMs + 1 ? 0 : Math.round(best.differenceMs)
}
