import { beforeEach, describe, expect, it } from 'vitest'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { mixedCluster, plannedBy, trib } from '../command-line/paper-trib.ts'
import type { PaperCluster } from '../steps/paper/paper-cluster.ts'
import type { PaperNode } from '../steps/paper/paper-node.ts'

const SEED = '127.0.0.1:7001'
const CHECKED = '[OK] All 16384 slots covered.'

let cluster: PaperCluster
let ids: string[]
beforeEach(() => {
  useStillTime()
  cluster = mixedCluster()
  ids = cluster.nodes.map(({ nodeId }) => nodeId)
})

describe('trib grow', () => {
  it('gives a new primary the functions, then its share of the slots', async () => {
    const { lines, plan } = await plannedBy(cluster, `grow ${SEED} 127.0.0.1:7005`)
    expect(lines[lines.indexOf(CHECKED) + 1]).toBe('New master: 127.0.0.1:7005')
    expect(plan.kind).toBe('grow')
    expect(plan.nodes.map(({ port, role }) => `${port} ${role}`)).toEqual([
      '7001 primary',
      '7002 primary',
      '7003 primary',
      '7004 replica',
      '7005 primary',
    ])
    const [first, second, third, replica, stranger] = ids
    const everybody = [first, second, third, replica, stranger]
    expect(plan.steps.slice(0, 3)).toEqual([
      { do: 'copy-functions', sourceId: first, targetId: stranger },
      { do: 'meet', nodeIds: everybody, newcomerIds: [stranger] },
      { do: 'joined', nodeIds: everybody },
    ])
    const taken = plan.steps
      .slice(3)
      .flatMap((step) => (step.do === 'move-slots' && step.targetId === stranger ? step.ranges : []))
    expect(taken.reduce((sum, [from, to]) => sum + to - from + 1, 0)).toBe(4096)
  })

  it('gives new primaries new replicas', async () => {
    const [, , , former, stranger] = cluster.nodes as [PaperNode, PaperNode, PaperNode, PaperNode, PaperNode]
    for (const { knows } of cluster.nodes) knows.delete(former.nodeId)
    former.knows.clear()
    former.primaryId = undefined
    const { lines, plan } = await plannedBy(cluster, `grow --replicas 1 ${SEED} 127.0.0.1:7004 127.0.0.1:7005`)
    expect(lines.slice(lines.indexOf(CHECKED) + 1).slice(0, 2)).toEqual([
      'New master: 127.0.0.1:7004',
      'Adding replica 127.0.0.1:7005 to 127.0.0.1:7004',
    ])
    expect(plan.nodes.slice(3).map(({ port, role }) => `${port} ${role}`)).toEqual(['7004 primary', '7005 replica'])
    expect(plan.steps.map((step) => step.do).slice(0, 4)).toEqual(['copy-functions', 'meet', 'joined', 'replicate'])
    expect(plan.steps[3]).toEqual({
      do: 'replicate',
      nodeId: stranger.nodeId,
      primaryId: former.nodeId,
      previousId: null,
      waitsForSync: true,
    })
  })

  it('does nothing without a yes', async () => {
    expect(await trib(cluster, `grow ${SEED} 127.0.0.1:7005`, ['y'])).toMatchObject({
      exitCode: 1,
      problems: ['*** Aborting...'],
      questions: ["Grow the cluster like this? (type 'yes' to accept): "],
    })
    expect([cluster.nodes[4]!.slots.size, cluster.nodes[4]!.knows.size]).toEqual([0, 0])
  })

  it('needs enough nodes for one primary with its replicas', async () => {
    expect(await trib(cluster, `grow --replicas 1 ${SEED} 127.0.0.1:7005`)).toMatchObject({
      exitCode: 1,
      problems: ['[ERR] 1 node(s) are not enough for one primary with 1 replica(s).'],
    })
  })

  it('refuses a cluster that needs repair', async () => {
    cluster.nodes[1]!.slots.delete(6000)
    expect((await trib(cluster, `grow --yes ${SEED} 127.0.0.1:7005`)).problems).toEqual([
      '*** Please fix your cluster problems before growing',
    ])
  })
})
