import { beforeEach, describe, expect, it } from 'vitest'
import { useStillTime } from '../../../tools/support/still-time.ts'
import { healthyCluster, mixedCluster, plannedBy, trib } from '../command-line/paper-trib.ts'
import type { PaperCluster } from '../steps/paper/paper-cluster.ts'
import type { PaperNode } from '../steps/paper/paper-node.ts'

let cluster: PaperCluster
beforeEach(() => {
  useStillTime()
  cluster = mixedCluster()
})

describe('trib restart', () => {
  it('refuses where a primary has no replica that could take over', async () => {
    const { exitCode, problems } = await trib(cluster, 'restart 127.0.0.1:7001')
    expect([exitCode, problems]).toEqual([
      1,
      ['[ERR] Node 127.0.0.1:7002 has no replica that could take over while it restarts. Give it one first.'],
    ])
  })

  it('restarts replicas first, and primaries after their failover', async () => {
    const [first, second, third] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
    for (const slot of [...second.slots, ...third.slots]) first.slots.add(slot)
    second.slots.clear()
    third.slots.clear()
    const { exitCode, lines } = await trib(cluster, 'restart --dry-run 127.0.0.1:7001')
    expect([exitCode, lines.slice(-6, -1)]).toEqual([
      0,
      [
        'restart 127.0.0.1:7004',
        'fail over from 127.0.0.1:7001 to 127.0.0.1:7004',
        'restart 127.0.0.1:7001',
        'restart 127.0.0.1:7002',
        'restart 127.0.0.1:7003',
      ],
    ])
  })

  it.each(['restart', 'restart 127.0.0.1:7001 127.0.0.1:7002'])('%s is wrong usage', async (words) => {
    expect(await trib(cluster, words)).toMatchObject({
      exitCode: 2,
      problems: ['trib restart needs one node of the cluster', 'See: slotscope trib help'],
    })
  })
})

it('a primary is restarted only when all nodes agree that its shard follows the successor', async () => {
  cluster = healthyCluster([0, 8000, undefined, undefined, undefined])
  const ids = cluster.nodes.map(({ nodeId }) => nodeId)
  for (const [replica, primary] of [
    [2, 0],
    [3, 0],
    [4, 1],
  ] as const)
    cluster.nodes[replica]!.primaryId = ids[primary]
  const agreed = (...primaries: (number | null)[]) => ({
    do: 'agreed',
    waitForOk: true,
    nodes: primaries.map((primary, i) => ({ nodeId: ids[i], primaryId: primary === null ? null : ids[primary] })),
  })
  expect((await plannedBy(cluster, 'restart 127.0.0.1:7001')).plan).toMatchObject({
    kind: 'restart',
    steps: [
      ...[2, 3, 4].map((i) => ({ do: 'restart', nodeId: ids[i] })),
      { do: 'failover', nodeId: ids[2] },
      agreed(2, null, null, 2, 1),
      { do: 'restart', nodeId: ids[0] },
      { do: 'failover', nodeId: ids[4] },
      agreed(2, 4, null, 2, null),
      { do: 'restart', nodeId: ids[1] },
    ],
  })
})
