import { beforeEach, describe, expect, it } from 'vitest'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { healthyCluster, mixedCluster, plannedBy, trib } from '../command-line/paper-trib.ts'
import type { PaperCluster } from '../steps/paper/paper-cluster.ts'
import type { PaperNode } from '../steps/paper/paper-node.ts'

const SEED = '127.0.0.1:7001'
const FORGETTING = '>>> Sending CLUSTER FORGET messages to the cluster...'
const RESETTING = '>>> Sending CLUSTER RESET SOFT to the deleted node.'

let cluster: PaperCluster
let first: PaperNode
let second: PaperNode
let third: PaperNode
let replica: PaperNode
beforeEach(() => {
  useStillTime()
  cluster = mixedCluster()
  ;[first, second, third, replica] = cluster.nodes as [PaperNode, PaperNode, PaperNode, PaperNode]
})

const knownBy = (node: PaperNode): string[] =>
  cluster.nodes.filter(({ knows, isDown }) => !isDown && knows.has(node.nodeId)).map(({ port }) => String(port))
const slotCounts = (): number[] => [first, second, third].map(({ slots }) => slots.size)
const withoutSlots = (lines: readonly string[]): string[] => lines.filter((line) => !line.startsWith('Moving slot'))

describe('trib del-node', () => {
  it('makes all forget a replica, and resets it', async () => {
    const { exitCode, lines, questions } = await trib(cluster, `del-node ${SEED} ${replica.nodeId}`)
    expect([exitCode, lines, questions]).toEqual([
      0,
      [`>>> Removing node ${replica.nodeId} from cluster ${SEED}`, FORGETTING, RESETTING],
      [],
    ])
    expect([knownBy(replica), replica.knows.size, replica.heard]).toEqual([[], 0, ['RESET SOFT']])
  })

  it('shuts it down where that is wanted', async () => {
    const { lines } = await trib(cluster, `del-node --shutdown ${SEED} 127.0.0.1:7004`)
    expect(lines.slice(1)).toEqual([FORGETTING, '>>> SHUTDOWN the node.'])
    expect([knownBy(replica), replica.isDown]).toEqual([[], true])
  })

  it.each(['', ' --dry-run'])('does not touch a node that serves slots%s', async (option) => {
    const { exitCode, problems } = await trib(cluster, `del-node ${SEED} ${second.nodeId}${option}`)
    expect([exitCode, problems]).toEqual([
      1,
      [
        '[ERR] Node 127.0.0.1:7002 is not empty! Reshard data away and try again.',
        '      Or let --drain move its slots to the other masters first.',
      ],
    ])
    expect([knownBy(second), second.heard]).toEqual([['7001', '7003', '7004'], []])
  })

  it('moves slots and keys to the others first, and gives its replicas a new primary', async () => {
    first.keysIn().set('{06S}', 'value')
    const { exitCode, lines, questions } = await trib(cluster, `del-node --drain 127.0.0.1:7002 ${first.nodeId}`, [
      ' yes ',
    ])
    expect([exitCode, questions]).toEqual([0, ["Drain the node and remove it? (type 'yes' to accept): "]])
    expect(withoutSlots(lines).slice(-4)).toEqual([
      '>>> 127.0.0.1:7004 as replica of 127.0.0.1:7002',
      FORGETTING,
      RESETTING,
      '[OK] Verified: 1 key before and 1 after, counted in 1 slot at 3 nodes; type and expiry of 1 key (string).',
    ])
    expect([slotCounts(), second.allKeys, replica.primaryId, knownBy(first)]).toEqual([
      [0, 8192, 8192],
      ['{06S}'],
      second.nodeId,
      [],
    ])
  })

  it('drains nothing without a yes', async () => {
    expect(await trib(cluster, `del-node --drain ${SEED} ${second.nodeId}`, ['no'])).toMatchObject({
      exitCode: 1,
      problems: ['*** Aborting...'],
    })
    expect([slotCounts(), knownBy(second).length]).toEqual([[4, 8190, 8190], 3])
  })

  it('keeps the last node with slots', async () => {
    for (const slot of [...second.slots, ...third.slots]) first.slots.add(slot)
    second.slots.clear()
    third.slots.clear()
    expect(await trib(cluster, `del-node --drain --yes ${SEED} ${first.nodeId}`)).toMatchObject({
      exitCode: 1,
      problems: ['[ERR] There is no other master that could take the slots.'],
    })
  })

  it('shares the replicas of a node among the others', async () => {
    cluster = healthyCluster([0, 4, 8194, undefined, undefined])
    const [leaving, ...others] = cluster.nodes.map(({ nodeId }) => nodeId) as [string, string, string, string, string]
    for (const node of cluster.nodes.slice(3)) node.primaryId = leaving
    const { steps } = (await plannedBy(cluster, `del-node --drain 127.0.0.1:7002 ${leaving}`)).plan
    expect(steps.filter((step) => step.do !== 'move-slots')).toEqual([
      { do: 'replicate', nodeId: others[2], primaryId: others[0], previousId: leaving },
      { do: 'replicate', nodeId: others[3], primaryId: others[1], previousId: leaving },
      { do: 'forget', nodeId: leaving },
      { do: 'reset', nodeId: leaving },
    ])
  })

  it('does not leave replicas without a primary', async () => {
    cluster = healthyCluster([0, undefined])
    const [primary, last] = cluster.nodes as [PaperNode, PaperNode]
    last.primaryId = primary.nodeId
    for (const slot of primary.slots) last.slots.add(slot)
    primary.slots.clear()
    expect(await trib(cluster, `del-node ${SEED} ${primary.nodeId}`)).toMatchObject({
      exitCode: 1,
      problems: ['[ERR] There is no other master for the replicas of the removed node.'],
    })
  })

  it('says that there is no such node', async () => {
    expect((await trib(cluster, `del-node ${SEED} bbbb`)).problems).toEqual(['[ERR] No such node ID bbbb'])
  })
})

describe('trib shrink', () => {
  it('removes several at once, each named once', async () => {
    const { exitCode, lines, questions } = await trib(
      cluster,
      `shrink --shutdown 127.0.0.1:7002 ${first.nodeId} 127.0.0.1:7001 127.0.0.1:7004`,
      ['yes'],
    )
    expect([exitCode, questions]).toEqual([0, ["Shrink the cluster like this? (type 'yes' to accept): "]])
    expect(lines.filter((line) => line.startsWith('Removing'))).toEqual([
      'Removing 127.0.0.1:7001',
      'Removing 127.0.0.1:7004',
    ])
    expect([slotCounts(), knownBy(first), knownBy(replica)]).toEqual([[0, 8192, 8192], [], []])
    expect(cluster.nodes.map(({ isDown }) => isDown)).toEqual([true, false, false, true, false])
  })

  it('remembers whose replica a node was, so that all can be taken back', async () => {
    const { kind, steps } = (await plannedBy(cluster, `shrink 127.0.0.1:7002 ${first.nodeId} ${replica.nodeId}`)).plan
    const leavingIds = [first.nodeId, replica.nodeId]
    expect([kind, steps.filter((step) => step.do !== 'move-slots')]).toEqual([
      'shrink',
      [
        { do: 'replicate', nodeId: replica.nodeId, primaryId: first.nodeId, previousId: first.nodeId },
        ...leavingIds.map((nodeId) => ({ do: 'forget', nodeId, leavingIds })),
        ...leavingIds.map((nodeId) => ({ do: 'reset', nodeId })),
      ],
    ])
  })

  it('resets the nodes where nobody wants them shut down', async () => {
    await trib(cluster, `shrink --yes ${SEED} ${replica.nodeId}`)
    expect([replica.isDown, replica.heard]).toEqual([false, ['RESET SOFT']])
  })

  it('refuses a cluster that needs repair', async () => {
    second.slots.delete(6000)
    expect((await trib(cluster, `shrink --yes ${SEED} ${replica.nodeId}`)).problems).toEqual([
      '*** Please fix your cluster problems before shrinking',
    ])
  })
})

describe('trib forget', () => {
  it('makes all forget a node that is gone', async () => {
    replica.isDown = true
    expect(await trib(cluster, `forget ${SEED} ${replica.nodeId}`)).toMatchObject({ exitCode: 0, lines: [FORGETTING] })
    expect(knownBy(replica)).toEqual([])
  })

  it('finds one that the seed has forgotten already', async () => {
    replica.isDown = true
    first.knows.delete(replica.nodeId)
    expect((await trib(cluster, `forget ${SEED} ${replica.nodeId}`)).exitCode).toBe(0)
    expect(knownBy(replica)).toEqual([])
  })

  it.each([
    ['one that answers', () => replica, '[ERR] Node ID answers. Remove it with del-node, or it will come back.'],
    [
      'one that serves slots',
      () => ((third.isDown = true), third),
      '[ERR] Node ID still serves slots. First give them to other nodes: fix --fix-with-unreachable-masters.',
    ],
  ])('refuses %s', async (_, choose, problem) => {
    const node = choose()
    expect(await trib(cluster, `forget ${SEED} ${node.nodeId}`)).toMatchObject({
      exitCode: 1,
      problems: [problem.replace('ID', node.nodeId)],
    })
    expect(knownBy(node).length).toBe(3)
  })

  it('says that there is no such node', async () =>
    expect((await trib(cluster, `forget ${SEED} bbbb`)).problems).toEqual(['[ERR] No such node ID bbbb']))
})
