import { describe, expect, it } from 'vitest'
import { readNewcomers } from '../../../src-main/trib/join/newcomers.ts'
import { meetingPoints } from '../../../src-main/trib/reach.ts'
import { TribNode } from '../../../src-main/trib/trib-node.ts'
import { UNDIALLED_HOST } from '../../tools/support/undialled-address.ts'
import { PaperCluster } from './steps/paper/paper-cluster.ts'

const HERE = '127.0.0.1'

/** All nodes, at the addresses where the user found them. */
function connected(
  cluster: PaperCluster,
  hosts: readonly string[] = cluster.nodes.map(({ host }) => host),
): Promise<TribNode[]> {
  const { access } = cluster.context()
  return Promise.all(hosts.map((host, i) => TribNode.connect({ host, port: cluster.nodes[i]!.port }, access)))
}

const join = async (cluster: PaperCluster): Promise<string[]> =>
  (await readNewcomers(await connected(cluster))).map(({ myself }) => myself.nodeId)

describe('nodes that are to join', () => {
  it('are taken as they are where they are empty', async () => {
    const cluster = PaperCluster.ofStrangers(2)
    cluster.nodes[0]!.keysIn(0)
    expect(await join(cluster)).toEqual(cluster.nodes.map(({ nodeId }) => nodeId))
  })

  it.each<[string, string, (cluster: PaperCluster) => void]>([
    [
      'knows others',
      'Either the node already knows other nodes (check with CLUSTER NODES) or contains some key in database 0.',
      ({ nodes }) => void nodes[1]!.knows.add(nodes[0]!.nodeId),
    ],
    [
      'has keys',
      'Either the node already knows other nodes (check with CLUSTER NODES) or contains some key in database 3.',
      ({ nodes }) => void nodes[1]!.keysIn(3).set('忠誠', 'größer'),
    ],
    ['serves slots', 'It serves slots already (check with CLUSTER NODES).', ({ nodes }) => void nodes[1]!.slots.add(0)],
  ])('are refused where one %s', async (_, why, change) => {
    const cluster = PaperCluster.ofStrangers(2)
    change(cluster)
    await expect(join(cluster)).rejects.toMatchObject({
      code: 'NOT_EMPTY',
      lines: [`[ERR] Node 127.0.0.1:7002 is not empty. ${why}`],
    })
  })

  it('are refused where one is named twice', async () => {
    const cluster = PaperCluster.ofStrangers(1)
    const twice = [...(await connected(cluster)), ...(await connected(cluster, ['localhost']))]
    await expect(readNewcomers(twice)).rejects.toMatchObject({
      code: 'DUPLICATE_NODE',
      lines: [
        `[ERR] 127.0.0.1:7001 and localhost:7001 are the same node, or have the same node id ${cluster.nodes[0]!.nodeId}.`,
      ],
    })
  })
})

describe('a node that listens on its own machine only', () => {
  const bound = (hosts: readonly string[], bind: string): PaperCluster => {
    const cluster = PaperCluster.ofStrangers(hosts)
    cluster.nodes[0]!.config.set('bind', bind)
    return cluster
  }

  it.each(['127.0.0.1', '127.0.0.1 -::1'])('cannot join those of another machine: bind %s', async (bind) => {
    await expect(join(bound([HERE, UNDIALLED_HOST], bind))).rejects.toMatchObject({
      code: 'BAD_ARGUMENT',
      lines: [
        `[ERR] Node 127.0.0.1:7001 listens on 127.0.0.1 only, where ${UNDIALLED_HOST}:7002 on another machine cannot reach it.`,
        "      Add the address of its machine to 'bind' in its configuration, and try again.",
      ],
    })
  })

  it('cannot join a cluster of another machine', async () => {
    const cluster = bound([HERE, UNDIALLED_HOST], '127.0.0.1')
    const [newcomer, member] = await connected(cluster)
    await expect(readNewcomers([newcomer!], [{ node: member!, ...(await member!.view()) }])).rejects.toMatchObject({
      code: 'BAD_ARGUMENT',
    })
  })

  it.each([
    [[HERE, HERE], '127.0.0.1'],
    [[HERE, UNDIALLED_HOST], '* -::*'],
    [[HERE, UNDIALLED_HOST], `127.0.0.1 ${UNDIALLED_HOST}`],
    [[HERE, UNDIALLED_HOST], ''],
  ])('is no matter for nodes at %j with bind %s', async (hosts, bind) => {
    expect(await join(bound(hosts, bind))).toHaveLength(2)
  })

  it('is given the benefit of the doubt where it does not tell', async () => {
    const cluster = bound([HERE, UNDIALLED_HOST], '127.0.0.1')
    cluster.nodes[0]!.next(/CONFIG GET bind/, new Error('NOPERM'))
    expect(await join(cluster)).toHaveLength(2)
  })
})

it('members are met where the others list them, newcomers where their user found them', async () => {
  const cluster = new PaperCluster([HERE, UNDIALLED_HOST, HERE])
  cluster.nodes[2]!.knows.clear()
  for (const member of cluster.nodes.slice(0, 2)) member.knows.delete(cluster.nodes[2]!.nodeId)
  const nodes = await connected(cluster, [HERE, HERE, '127.0.0.2'])
  const loaded = await Promise.all(nodes.map(async (node) => ({ node, ...(await node.view()) })))
  expect(await meetingPoints(loaded)).toEqual(
    [
      [HERE, 7001],
      [UNDIALLED_HOST, 7002],
      ['127.0.0.2', 7003],
    ].map(([ip, port]) => ({ ip, port, busPort: Number(port) + 10000 })),
  )
})
