import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { isKindMissing, KIND_NAMES, REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { CrashLab } from './crash/crash-lab.ts'
import { type Spread, type Strides, tryCrashPoints } from './crash/crash-points.ts'
import { CRASH_SUBJECTS } from './crash/crash-subjects.ts'

/** A few points by default, others for each kind; TRIB_CRASH_STRIDE=1 tries every one, and TRIB_CRASH_FROM=100 begins at the hundredth. */
const STRIDE = process.env['TRIB_CRASH_STRIDE']
const POINTS = 3
const KINDS: readonly ServerKind[] = [...REAL_KINDS, 'slotscope']

function pointsOf(turn: number): Strides | Spread {
  return STRIDE === undefined
    ? { count: POINTS, turn }
    : { stride: Number(STRIDE), from: Number(process.env['TRIB_CRASH_FROM'] ?? STRIDE) }
}

/** `trib` is killed right after a command it sends, at every point; whatever is left, resume finishes and rollback restores. */
for (const [kindIndex, kind] of KINDS.entries()) {
  describe.skipIf(isKindMissing(kind, 'crash points on real servers'))(
    `killed after any single command, on ${KIND_NAMES[kind]}`,
    () => {
      let lab: CrashLab

      beforeAll(async () => {
        lab = await CrashLab.start(kind)
      }, 60_000)
      afterAll(() => lab.stop())

      for (const [index, subject] of CRASH_SUBJECTS.entries()) {
        it(`${subject.name} is finished by resume or taken back by rollback`, async () => {
          await tryCrashPoints(lab, subject, pointsOf(kindIndex + index), `${subject.name}, ${KIND_NAMES[kind]}`)
        }, 3_600_000)
      }

      it('leaves every value and expiry as it was', async () => {
        await lab.succeed('fix', '--yes', lab.seed)
        await lab.expectWhole()
        expect(await lab.wrongKeys()).toEqual([])
      }, 60_000)
    },
  )
}
