import { afterAll, beforeAll, expect, it } from 'vitest'
import { KIND_NAMES, REAL_KINDS, type ServerKind } from '../../tools/support/server-kinds.ts'
import { IS_FULL, kindsOfRun } from '../../tools/support/tier.ts'
import { CrashLab } from './crash/crash-lab.ts'
import { pointsOfTier, tryCrashPoints } from './crash/crash-points.ts'
import { CRASH_SUBJECTS } from './crash/crash-subjects.ts'
import { describeOn } from './on-kinds.ts'

const POINTS = 3
const KINDS: readonly ServerKind[] = [...REAL_KINDS, 'slotscope']
/** `npm test` tries each operation on one real server. */
const QUICK_SUBJECTS: Partial<Record<ServerKind, readonly string[]>> = {
  'redis-server': ['reshard', 'fix'],
  'redis-8': ['create', 'del-node'],
  'valkey-8': ['rebalance', 'add-node'],
  'valkey-9': ['import'],
  slotscope: ['reshard'],
}

/** `trib` is killed right after a command it sends, at every point; whatever is left, resume finishes and rollback restores. */
describeOn(kindsOfRun(KINDS), 'killed after any single command, on %s', (kind) => {
  let lab: CrashLab

  beforeAll(async () => {
    lab = await CrashLab.start(kind)
  })
  afterAll(() => lab.stop())

  for (const subject of CRASH_SUBJECTS.filter(({ name }) => IS_FULL || QUICK_SUBJECTS[kind]!.includes(name))) {
    it(`${subject.name} is finished by resume or taken back by rollback`, async () => {
      const turn = KINDS.indexOf(kind) + CRASH_SUBJECTS.indexOf(subject)
      await tryCrashPoints(lab, subject, pointsOfTier({ count: POINTS, turn }), `${subject.name}, ${KIND_NAMES[kind]}`)
    }, 3_600_000)
  }

  it('leaves every value and expiry as it was', async () => {
    await lab.succeed('fix', '--yes', lab.seed)
    await lab.expectWhole()
    expect(await lab.wrongKeys()).toEqual([])
  })
})
