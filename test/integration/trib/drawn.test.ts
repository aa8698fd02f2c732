import { describe, expect, it } from 'vitest'
import { drawRun } from '../../tools/drawn/draw.ts'
import { DRAWN_KINDS } from '../../tools/drawn/drawn-hazards.ts'
import { runDrawn } from '../../tools/drawn/drawn-run.ts'
import { drawLine, failureText, resultLine } from '../../tools/drawn/report.ts'
import { isWell } from '../../tools/drawn/verdict.ts'
import { isKindMissing } from '../../tools/support/server-kinds.ts'
import { byTier } from '../../tools/support/tier.ts'

/** From a multiple of ten on, three in a row have the newest Redis, two versions and another server. */
const RUNS = byTier(3, 30)
/** New ones each time: what fails here is replayed with `npm run drawn -- --seed N`. */
const FIRST_SEED = Number(process.env.SLOTSCOPE_RUN_SEED ?? 10 * Math.floor(Math.random() * 100_000_000))

describe.skipIf(DRAWN_KINDS.some((kind) => isKindMissing(kind, 'drawn operations on all kinds of servers')))(
  'operations, data and interruptions as they are drawn',
  () => {
    it.each(
      Array.from({ length: RUNS }, (_, i) => drawRun(FIRST_SEED + i)).map((draw) => ({ draw, line: drawLine(draw) })),
    )(
      'keep every key: $line',
      async ({ draw }) => {
        const result = await runDrawn(draw)
        process.stdout.write(`${resultLine(result)}\n`)
        expect(isWell(result), `${resultLine(result)}\n${failureText(result)}`).toBe(true)
      },
      240_000,
    )
  },
)
