import { setImmediate as nextTurn } from 'node:timers/promises'
import { type ToolRun, twoPlaces } from './tool.ts'

/** Ctrl-C is only heard between two stretches. */
const STRETCH_MS = 50

/** --intrinsic-latency: reads the clock in a loop. A gap between two readings is time in which this process didn't run, or Node collected garbage. */
export async function intrinsicLatency(run: ToolRun): Promise<number> {
  let measuredMs = 0
  let runCount = 0
  let worstUs = 0
  do {
    const stretch = measureStretch()
    measuredMs += stretch.durationMs
    runCount += stretch.runCount
    if (stretch.worstUs > worstUs) run.print(`Max latency so far: ${(worstUs = stretch.worstUs)} microseconds.\n`)
    await nextTurn()
  } while (measuredMs < run.options.durationSeconds * 1000 && !run.signal.aborted)
  const averageUs = (measuredMs * 1000) / runCount
  run.print(
    `\n${runCount} total runs (avg latency: ${averageUs.toFixed(4)} microseconds / ${twoPlaces(averageUs * 1000)} nanoseconds per run).\n`,
  )
  run.print(`Worst run took ${Math.round(worstUs / averageUs)}x longer than the average latency.\n`)
  return 0
}

function measureStretch(): { durationMs: number; runCount: number; worstUs: number } {
  const startMs = performance.now()
  let lastMs = startMs
  let worstMs = 0
  let runCount = 0
  for (; lastMs - startMs < STRETCH_MS; runCount++) {
    const nowMs = performance.now()
    worstMs = Math.max(worstMs, nowMs - lastMs)
    lastMs = nowMs
  }
  return { durationMs: lastMs - startMs, runCount, worstUs: Math.ceil(worstMs * 1000) }
}
