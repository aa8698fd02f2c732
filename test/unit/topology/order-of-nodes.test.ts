import { expect, it } from 'vitest'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { snapshotOf } from '../../../src-main/topology/topology-snapshot.ts'
import { memberId } from '../client/cluster-nodes-sample.ts'

it.each(['a:9 b:1 c:5 c:6', 'c:6 c:5 b:1 a:9', 'b:1 a:9 c:6 c:5', 'c:5 a:9 c:6 b:1'])(
  'nodes are in the order of their hosts, then of their ports, however they are told: %s',
  (told) => {
    const lines = parseClusterNodes(
      told
        .split(' ')
        .map((address, member) => `${memberId(member)} ${address}@1 master - 0 0 1 connected`)
        .join('\n'),
    )
    const { nodes } = snapshotOf(
      {
        takenAtMs: 1,
        kind: 'cluster',
        viewOf: { host: 'a', port: 9 },
        lines,
        clusterInfo: new Map(),
        probes: new Map(),
      },
      [],
    )
    expect(nodes.map(({ host, port }) => `${host}:${port}`).join(' ')).toBe('a:9 b:1 c:5 c:6')
  },
)
