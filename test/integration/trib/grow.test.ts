import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { carryOutSaved, DEFAULT_MOVE_SETTINGS, grow, type OperationPlan } from '../../../src-main/trib/api.ts'
import { tagOfSlot } from '../../tools/support/people-data/slot-tags.ts'
import { QuickCluster } from '../../tools/support/quick-cluster.ts'

/** The same plan with three slots from each source: moving a quarter of all slots takes too long for a test. */
function withFewSlots(plan: OperationPlan): OperationPlan {
  const steps = plan.steps.map((step) =>
    step.do === 'move-slots' ? { ...step, ranges: [[step.ranges[0]![0], step.ranges[0]![0] + 2]] as const } : step,
  )
  return { ...plan, steps }
}

describe('a cluster that grows', () => {
  let cluster: QuickCluster
  let folder: string

  beforeEach(async () => {
    cluster = await QuickCluster.start()
    folder = mkdtempSync(join(tmpdir(), 'slotscope-grow-'))
  })
  afterEach(async () => {
    await cluster.stop()
    rmSync(folder, { recursive: true, force: true })
  })

  const request = () => ({
    seed: { host: '127.0.0.1', port: cluster.nodes[0]!.port },
    journalFolder: folder,
    onEvent: () => undefined,
  })
  const slotsOf = async (nodeId: string): Promise<string> =>
    String(await cluster.nodes[0]!.redis.cluster('NODES'))
      .split('\n')
      .find((line) => line.startsWith(nodeId))
      ?.split(' ')
      .slice(8)
      .join(' ') ?? ''

  it('does so by a plan that was saved before', async () => {
    const { port, nodeId } = await cluster.newcomer()
    const newcomers = [{ host: '127.0.0.1', port }]
    let saved: OperationPlan | undefined
    expect(
      await grow({ ...request(), newcomers, replicas: 0, isDryRun: true, savePlan: (plan) => void (saved = plan) }),
    ).toBe('planned')
    expect(await slotsOf(nodeId!)).toBe('')

    expect(await carryOutSaved(withFewSlots(saved!), request())).toBe('done')
    expect(await slotsOf(nodeId!)).toMatch(/^\d+-\d+ \d+-\d+ \d+-\d+$/)
  })

  it('is not begun while a key would stop its node for too long, unless that is allowed', async () => {
    const { port } = await cluster.newcomer()
    const newcomers = [{ host: '127.0.0.1', port }]
    const [first] = cluster.nodes
    await first!.redis.set(`{${tagOfSlot(0)}}`, 'x'.repeat(60_000_000))
    await expect(grow({ ...request(), newcomers, replicas: 0 })).rejects.toMatchObject({ code: 'BIG_KEYS' })

    let saved: OperationPlan | undefined
    await grow({
      ...request(),
      newcomers,
      replicas: 0,
      isDryRun: true,
      settings: { ...DEFAULT_MOVE_SETTINGS, moveBigKeys: true },
      savePlan: (plan) => void (saved = plan),
    })
    expect(saved!.steps.map((step) => step.do)).toEqual(expect.arrayContaining(['node-timeout', 'move-slots']))
  })
})
