import { describe, expect, it } from 'vitest'
import { type LossFault, STOPWATCH_MARKS, type WriteLossReport } from '../../../src-main/drills/drill-data.ts'
import { isMissing } from '../../tools/support/program.ts'
import { rehearse } from '../../tools/support/rehearse.ts'
import { IS_FULL } from '../../tools/support/tier.ts'

const NODE_TIMEOUT_MS = 2000
const LOSSES = [
  ['minority-cut', 'minority'],
  ['slow-replica', 'not-replicated'],
] as const

const lostIn = ({ outcome }: WriteLossReport, window: string): number =>
  outcome!.windows.find((each) => each.window === window)?.lost ?? 0
const momentOf = ({ moments }: WriteLossReport, what: string): number | undefined =>
  moments.find((moment) => moment.what === what)?.atMs

describe.each(['embedded', 'redis-server'] as const)('on %s nodes', (engine) => {
  const isLacking = engine === 'redis-server' && isMissing(engine, 'experiments on real servers')
  const isInDepth = IS_FULL || engine === 'redis-server'
  const test = it.skipIf(isLacking)
  const testInDepth = it.skipIf(isLacking || !isInDepth)
  const lose = (fault: LossFault, knobs = {}): Promise<WriteLossReport> =>
    rehearse({
      kind: 'write-loss',
      engine,
      fault,
      nodeTimeoutMs: NODE_TIMEOUT_MS,
      waitReplicas: 0,
      minReplicasToWrite: 0,
      ...knobs,
    })

  test.each(isInDepth ? LOSSES : LOSSES.slice(1))(
    '%s loses acknowledged writes as %s, and none that WAIT has confirmed',
    async (fault, window) => {
      const [plain, waited] = await Promise.all([lose(fault), lose(fault, { waitReplicas: 1 })])
      expect(lostIn(plain, window)).toBeGreaterThan(0)
      expect(lostIn(plain, 'unexplained')).toBe(0)
      expect(plain.stretches.reduce((sum, { lost }) => sum + lost, 0)).toBe(plain.outcome!.lost)
      expect([waited.outcome!.lost, waited.acknowledged > 0, waited.failed > 0]).toEqual([0, true, true])
    },
  )

  testInDepth('min-replicas-to-write makes a lone primary refuse before its node timeout is over', async () => {
    const report = await lose('minority-cut', { nodeTimeoutMs: 5000, minReplicasToWrite: 1 })
    expect(momentOf(report, 'refusing')).toBeLessThan(5000)
    expect([lostIn(report, 'minority') > 0, lostIn(report, 'unexplained')]).toEqual([true, 0])
  })

  testInDepth(
    'a primary that is back at once without its keys takes even confirmed writes from its replica',
    async () => {
      const report = await lose('restart-empty', { nodeTimeoutMs: 15_000, waitReplicas: 1 })
      expect(report.outcome!.windows).toMatchObject([{ window: 'restarted-empty', lost: report.outcome!.lost }])
      expect(report.outcome!.lost).toBeGreaterThan(0)
    },
  )

  test('the stopwatch sees each step of a failover in order, and none before the rules allow it', async () => {
    const readings = await Promise.all(
      (isInDepth ? (['kill', 'pause', 'cut'] as const) : (['pause'] as const)).map((fault) =>
        rehearse({ kind: 'stopwatch', engine, fault, nodeTimeoutMs: NODE_TIMEOUT_MS }),
      ),
    )
    for (const { marksMs, predictedMs, votes, votesNeeded, withoutServiceMs, lostPort, successorPort } of readings) {
      const timesMs = STOPWATCH_MARKS.map((mark) => marksMs[mark]!)
      expect(timesMs).toEqual(timesMs.toSorted((a, b) => a - b))
      // On a busy machine a ping may have been waiting for its answer when the fault came.
      for (const mark of STOPWATCH_MARKS)
        expect(marksMs[mark]).toBeGreaterThan(predictedMs[mark].leastMs - NODE_TIMEOUT_MS / 4)
      expect(marksMs.asked).toBeGreaterThan(marksMs.suspected!)
      expect([votes >= 2, votesNeeded, withoutServiceMs, successorPort! > lostPort]).toEqual([
        true,
        2,
        marksMs.written,
        true,
      ])
    }
  })

  testInDepth('a client meets MOVED only once slots move, and once only if it reloads its table', async () => {
    const [reloads, forgets] = await Promise.all(
      (['reloads', 'forgets'] as const).map((habit) =>
        rehearse({ kind: 'resharding', engine, slotCount: 1500, keyCount: 10_000, habit }),
      ),
    )
    for (const report of [reloads!, forgets!]) {
      expect(report).toMatchObject({
        slotsMoved: 1500,
        wrongKeys: 0,
        phases: { before: { moved: 0, ask: 0 }, after: { ask: 0 } },
      })
      expect(report.errorKinds).not.toHaveProperty('WRONGVALUE')
    }
    expect(reloads!.phases.moving!.ask + forgets!.phases.moving!.ask).toBeGreaterThan(0)
    // Each of its four lanes may have a command under way.
    expect(reloads!.phases.after!.moved).toBeLessThanOrEqual(4)
    expect(forgets!.phases.after!.moved).toBeGreaterThan(4)
  })
})
