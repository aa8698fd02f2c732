import { pings } from './latency.ts'
import type { ToolRun } from './tool.ts'

const MARKS = '.-*#123456789ABCDEFGHIJKLMNOPQ?'
/** The longest time that each mark stands for. */
const LIMITS_MS = [
  0.01,
  0.125,
  0.25,
  0.5,
  1,
  2,
  3,
  4,
  5,
  6,
  7,
  8,
  9,
  10,
  20,
  30,
  40,
  50,
  100,
  200,
  300,
  400,
  500,
  1000,
  2000,
  4000,
  8000,
  16_000,
  30_000,
  60_000,
  Infinity,
]
const COLOURS = [0, 233, 234, 235, 237, 239, 241, 243, 245, 247, 144, 143, 142, 184, 226, 214, 208, 202, 196].map(
  (colour) => `\x1b[48;5;${colour}m`,
)
const ROWS_PER_LEGEND = 20
const LEGEND = `---------------------------------------------
. - * #          .01 .125 .25 .5 milliseconds
1,2,3,...,9      from 1 to 9     milliseconds
A,B,C,D,E        10,20,30,40,50  milliseconds
F,G,H,I,J        .1,.2,.3,.4,.5       seconds
K,L,M,N,O,P,Q,?  1,2,4,8,16,30,60,>60 seconds
From 0 to 100%: ${COLOURS.join(' ')} \x1b[0m
---------------------------------------------
`

/** --latency-dist */
export async function latencySpectrum(run: ToolRun): Promise<number> {
  const durationsMs: number[] = []
  let startedAtMs = performance.now()
  let rowCount = 0
  for await (const round of pings(run)) {
    for (const { durationMs } of round) durationsMs.push(durationMs)
    if (performance.now() - startedAtMs <= (run.options.intervalMs || 1000)) continue
    run.styled((rowCount++ % ROWS_PER_LEGEND === 0 ? LEGEND : '') + spectrumRow(durationsMs.splice(0)))
    startedAtMs = performance.now()
  }
  return 0
}

export function spectrumRow(durationsMs: readonly number[]): string {
  const byMark = Map.groupBy(durationsMs, (durationMs) => LIMITS_MS.findIndex((limitMs) => durationMs <= limitMs))
  const cells = Array.from(
    MARKS,
    (mark, index) =>
      COLOURS[Math.ceil(((byMark.get(index)?.length ?? 0) / durationsMs.length) * (COLOURS.length - 1))] + mark,
  )
  return `\x1b[38;5;0m${cells.join('')}\x1b[0m\n`
}
