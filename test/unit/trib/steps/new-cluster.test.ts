import { beforeEach, describe, expect, it } from 'vitest'
import type { Step } from '../../../../src-main/trib/plan/step.ts'
import { lackOfStep, performStep, settleStep, undoStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { PaperCluster } from './paper/paper-cluster.ts'
import type { PaperNode } from './paper/paper-node.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'

beforeEach(() => useStillTime({ ageMs: 1_000_000 }))

describe('epochs of a new cluster', () => {
  it('are different from the start, and a node that has one keeps it', async () => {
    const cluster = PaperCluster.ofStrangers(3)
    const [first, second, used] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
    first.epoch = second.epoch = 0
    used.epoch = 7
    await performStep(
      { do: 'set-epoch', epochs: cluster.nodes.map(({ nodeId }, i) => ({ nodeId, configEpoch: i + 1 })) },
      cluster.context(),
    )
    expect([first.epoch, second.epoch, used.epoch]).toEqual([1, 2, 7])
  })
})

describe('a cluster agrees', () => {
  const agreed = (cluster: PaperCluster, waitForOk: boolean) =>
    ({
      do: 'agreed',
      waitForOk,
      nodes: cluster.nodes.map(({ nodeId, primaryId }) => ({ nodeId, primaryId: primaryId ?? null })),
    }) as const

  it('once all have heard who serves the slots, and who follows whom', async () => {
    const cluster = new PaperCluster(3)
    const [first, late, replica] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
    replica.slots.clear()
    replica.primaryId = first.nodeId
    const step = agreed(cluster, false)
    late.beliefs.set(0, late.nodeId)
    replica.primaryId = undefined
    let looks = 0
    late.next(
      /CLUSTER NODES/,
      () => {
        looks++
        if (looks === 5) late.beliefs.clear()
        if (looks === 10) replica.primaryId = first.nodeId
        return undefined
      },
      10,
    )
    first.state = 'fail'
    await performStep(step, cluster.context())
    expect(looks).toBe(10)
  })

  it('and, where that was asked for, says that it is ok', async () => {
    const cluster = new PaperCluster(2)
    const [late] = cluster.nodes as [PaperNode, PaperNode]
    late.state = 'fail'
    let looks = 0
    late.next(
      /CLUSTER INFO/,
      () => {
        if (++looks === 5) late.state = 'ok'
        return undefined
      },
      5,
    )
    await performStep(agreed(cluster, true), cluster.context())
    expect(looks).toBe(5)
  })
})

describe('the node timeout', () => {
  it('is the same everywhere while big keys move, and then what it was at each node', async () => {
    const cluster = new PaperCluster(2)
    const step = {
      do: 'node-timeout',
      timeoutMs: 60_000,
      previous: cluster.nodes.map(({ nodeId }, i) => ({ nodeId, timeoutMs: 5000 + i })),
    } as const
    const timeouts = (): unknown[] => cluster.nodes.map(({ config }) => config.get('cluster-node-timeout'))
    await performStep(step, cluster.context())
    expect(timeouts()).toEqual(['60000', '60000'])
    await undoStep(step, cluster.context())
    expect(timeouts()).toEqual(['5000', '5001'])
  })
})

describe('a step with nothing to take back', () => {
  const cluster = new PaperCluster(2)
  const [{ nodeId }, { nodeId: otherId }] = cluster.nodes as [PaperNode, PaperNode]
  const steps: readonly Step[] = [
    { do: 'set-epoch', epochs: [{ nodeId, configEpoch: 1 }] },
    { do: 'joined', nodeIds: [nodeId, otherId] },
    { do: 'agreed', nodes: [{ nodeId, primaryId: null }], waitForOk: true },
    { do: 'reset', nodeId },
    { do: 'shutdown', nodeId },
    { do: 'set-owner', nodeId, ranges: [[3, 3]] },
    { do: 'tell-owner', nodeId, ownerId: otherId, ranges: [[0, 0]] },
    { do: 'gather-keys', slot: 0, sourceId: nodeId, targetId: otherId },
    { do: 'settle-key', key: '', database: 0, holderId: nodeId, ownerId: otherId, keeps: 'owner' },
  ]

  it.each(steps)('leaves all as it is: $do', async (step) => {
    await expect(undoStep(step, cluster.context())).resolves.toBeUndefined()
    await expect(settleStep(step, cluster.context())).resolves.toBe(false)
    expect(cluster.nodes.flatMap(({ heard }) => heard)).toEqual([])
  })

  it('and one that only notes which nodes are new changes none', async () => {
    const step = { do: 'fresh-nodes', nodeIds: [nodeId] } as const
    await expect(performStep(step, cluster.context())).resolves.toBeUndefined()
    await expect(lackOfStep(step, cluster.context())).resolves.toBeUndefined()
    expect(cluster.nodes.flatMap(({ heard }) => heard)).toEqual([])
  })
})
