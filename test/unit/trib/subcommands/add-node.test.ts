import { beforeEach, describe, expect, it } from 'vitest'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { mixedCluster, plannedBy, trib } from '../command-line/paper-trib.ts'
import type { PaperCluster } from '../steps/paper/paper-cluster.ts'
import type { PaperNode } from '../steps/paper/paper-node.ts'

const SEED = '127.0.0.1:7001'
const CHECKED = '[OK] All 16384 slots covered.'
const MET = [
  '>>> Send CLUSTER MEET to node 127.0.0.1:7005 to make it join the cluster.',
  'Waiting for the cluster to join',
]
const ADDED = '[OK] New node added correctly.'

let cluster: PaperCluster
let first: PaperNode
let second: PaperNode
let replica: PaperNode
let stranger: PaperNode
beforeEach(() => {
  useStillTime()
  cluster = mixedCluster()
  ;[first, second, , replica, stranger] = cluster.nodes as [PaperNode, PaperNode, PaperNode, PaperNode, PaperNode]
})

const afterCheck = (lines: readonly string[]): readonly string[] => lines.slice(lines.indexOf(CHECKED) + 1)
const membersOf = (node: PaperNode): number => node.knows.size + 1

describe('trib add-node', () => {
  it('takes an empty node in as a primary that has the functions of the others', async () => {
    first.libraries = new Map([['carts', '#!lua name=carts\n']])
    const { exitCode, lines } = await trib(cluster, `add-node 127.0.0.1:7005 ${SEED}`)
    expect([exitCode, lines[0]]).toEqual([0, `>>> Adding node 127.0.0.1:7005 to cluster ${SEED}`])
    expect(afterCheck(lines)).toEqual([
      '>>> Getting functions from cluster',
      '>>> Send FUNCTION LIST to 127.0.0.1:7005 to verify there is no functions in it',
      '>>> Send FUNCTION LOAD to 127.0.0.1:7005',
      ...MET,
      ADDED,
    ])
    expect(cluster.nodes.map(membersOf)).toEqual([5, 5, 5, 5, 5])
    expect([stranger.primaryId, [...stranger.libraries!.keys()]]).toEqual([undefined, ['carts']])
  })

  it('gives a replica to the primary that has the fewest', async () => {
    const { exitCode, lines } = await trib(cluster, `add-node --slave 127.0.0.1:7005 ${SEED}`)
    expect(exitCode).toBe(0)
    expect(afterCheck(lines)).toEqual([
      'Automatically selected master 127.0.0.1:7002',
      ...MET,
      '>>> Configure node as replica of 127.0.0.1:7002.',
      ADDED,
    ])
    expect(stranger.primaryId).toBe(second.nodeId)
  })

  it('gives a replica to the primary that was named', async () => {
    const { lines } = await trib(cluster, `add-node --cluster-master-id ${first.nodeId} 127.0.0.1:7005 ${SEED}`)
    expect(afterCheck(lines)).toEqual([...MET, '>>> Configure node as replica of 127.0.0.1:7001.', ADDED])
    expect(stranger.primaryId).toBe(first.nodeId)
  })

  it('only says what it would do', async () => {
    const { exitCode, lines, plan } = await plannedBy(cluster, `add-node 127.0.0.1:7005 ${SEED}`)
    const nodeIds = [stranger, ...cluster.nodes.slice(0, 4)].map(({ nodeId }) => nodeId)
    expect(plan.steps).toEqual([
      { do: 'copy-functions', sourceId: first.nodeId, targetId: stranger.nodeId },
      { do: 'meet', nodeIds, newcomerIds: [stranger.nodeId] },
      { do: 'joined', nodeIds },
    ])
    expect(plan.nodes.at(-1)).toMatchObject({ nodeId: stranger.nodeId, port: 7005, role: 'primary' })
    expect([exitCode, afterCheck(lines)]).toEqual([
      0,
      ['Dry run: nothing was changed. 3 step(s) would be done: copy-functions, meet, joined'],
    ])
    expect(membersOf(stranger)).toBe(1)
  })

  it('does not ask', async () => expect((await trib(cluster, `add-node 127.0.0.1:7005 ${SEED}`)).questions).toEqual([]))

  it.each([
    [
      'a replica for a primary',
      () => `--master-id ${replica.nodeId} 127.0.0.1:7005`,
      ['[ERR] Node 127.0.0.1:7004 is a replica itself.'],
    ],
    ['nobody for a primary', () => '--master-id bbbb 127.0.0.1:7005', ['[ERR] No such master ID bbbb']],
    [
      'a member',
      () => '127.0.0.1:7003',
      [
        '[ERR] Node 127.0.0.1:7003 is not empty. Either the node already knows other nodes (check with CLUSTER NODES) or contains some key in database 0.',
      ],
    ],
  ])('refuses %s', async (_, words, problems) => {
    expect(await trib(cluster, `add-node ${words()} ${SEED}`)).toMatchObject({ exitCode: 1, problems })
    expect(cluster.nodes.map(membersOf)).toEqual([4, 4, 4, 4, 1])
  })

  it('refuses a cluster that needs repair', async () => {
    second.slots.delete(6000)
    expect(await trib(cluster, `add-node 127.0.0.1:7005 ${SEED}`)).toMatchObject({
      exitCode: 1,
      problems: ['*** Please fix your cluster problems before adding a node'],
    })
    expect(membersOf(stranger)).toBe(1)
  })
})
