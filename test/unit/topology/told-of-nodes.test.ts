import { describe, expect, it } from 'vitest'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { parseInfoFields } from '../../../src-main/client/replies/info.ts'
import { ConnectFailure } from '../../../src-main/client/connect-failure.ts'
import { failedProbe, type NodeProbe } from '../../../src-main/topology/node-probe.ts'
import { snapshotOf, sameSnapshot, type Sightings } from '../../../src-main/topology/topology-snapshot.ts'
import type { Shard, Topology, TopologyNode } from '../../../src-main/topology/topology.ts'
import { memberId } from '../client/cluster-nodes-sample.ts'

const NODE = { host: 'redis', port: 1 }
const PROBE: NodeProbe = { ...failedProbe(new ConnectFailure('lost', NODE, '')), failure: undefined }
const gone = failedProbe(new ConnectFailure('unreachable', NODE, 'Connection refused'))
const line = (member: number, flags: string, link = 'connected', slots = ''): string =>
  `${memberId(member)} redis:${member}@1${member} ${flags} - 0 0 1 ${link} ${slots}`

function picture(
  text: string,
  probes: readonly (readonly [number, NodeProbe])[] = [],
  more: Partial<Sightings> = {},
  shards: readonly Shard[] = [],
): Topology {
  return snapshotOf(
    {
      takenAtMs: 5,
      kind: 'cluster',
      viewOf: NODE,
      lines: parseClusterNodes(text),
      clusterInfo: new Map(),
      probes: new Map(probes.map(([member, probe]) => [memberId(member), probe])),
      ...more,
    },
    shards,
  )
}
const told = ({ health, reason, trouble }: TopologyNode): unknown[] => [health, reason, trouble?.kind]

describe('how a node is', () => {
  it.each([
    ['master', undefined, ['unknown', undefined, undefined]],
    ['master', PROBE, ['ok', undefined, undefined]],
    [
      'master',
      gone,
      [
        'unreachable',
        'No server answers at redis:1 (Connection refused). Check the host and the port, and that the server is running.',
        'unreachable',
      ],
    ],
    [
      'master',
      failedProbe(new ConnectFailure('foreign', NODE, '')),
      ['unknown', expect.stringContaining('was not asked'), 'foreign'],
    ],
    ['master,fail', PROBE, ['fail', 'a majority of primaries considers it failed (FAIL)', 'failed']],
    ['master,fail', gone, ['fail', expect.stringContaining('No server answers'), 'unreachable']],
    ['master,fail?', undefined, ['pfail', 'a node cannot reach it (PFAIL)', 'doubted']],
    ['master,fail?', gone, ['pfail', expect.stringContaining('No server answers'), 'unreachable']],
    ['master,noaddr', gone, ['noaddr', 'its address is unknown', 'no-address']],
    ['handshake', gone, ['handshake', 'it is joining (handshake)', 'joining']],
    ['slave', { ...PROBE, primaryLink: 'down' }, ['ok', 'its link to the primary is down', 'link-down']],
    [
      'slave',
      { ...PROBE, primaryLink: 'sync' },
      ['ok', 'it is copying all data from its primary (full resync)', 'copying'],
    ],
    ['slave', { ...PROBE, primaryLink: 'up' }, ['ok', undefined, undefined]],
  ])('is told by gossip first, then by what we saw: %s', (flags, probe, expected) => {
    expect(told(picture(line(1, flags), probe === undefined ? [] : [[1, probe]]).nodes[0]!)).toEqual(expected)
  })
})

describe('how a cluster is', () => {
  const shard = (member: number, slotCount: number): Shard => ({
    letter: 'A',
    colorIndex: 0,
    primaryId: memberId(member),
    replicaIds: [],
    slotRanges: [],
    slotCount,
  })
  const info = (text: string) => ({ clusterInfo: parseInfoFields(text) })

  it('is as its node says, with numbers that are none left out', () => {
    expect(
      picture(
        '',
        [],
        info('cluster_state:fail\r\ncluster_current_epoch:7\r\ncluster_slots_assigned:100\r\ncluster_slots_ok:90'),
      ),
    ).toMatchObject({
      state: 'fail',
      currentEpoch: '7',
      slotsAssigned: 100,
      slotsServed: 90,
      viewOf: 'redis:1',
      takenAtMs: 5,
    })
    expect(
      picture(
        '',
        [],
        info('cluster_state:odd\ncluster_current_epoch:x\ncluster_slots_assigned:-1\ncluster_slots_ok:'),
        [shard(1, 30), shard(2, 12)],
      ),
    ).toMatchObject({ state: 'unknown', currentEpoch: '0', slotsAssigned: 42, slotsServed: 42 })
  })

  it('has no slots served by a primary that neither the node nor we reach', () => {
    const nodes = [line(1, 'master', 'disconnected'), line(2, 'master', 'disconnected'), line(3, 'master')].join('\n')
    const shards = [shard(1, 10), shard(2, 20), shard(3, 40)]
    expect(
      picture(
        nodes,
        [
          [1, gone],
          [2, PROBE],
          [3, gone],
        ],
        {},
        shards,
      ),
    ).toMatchObject({ slotsAssigned: 70, slotsServed: 60 })
  })

  it('has its nodes in order, what is barred once, and text that steers nothing', () => {
    const nodes = [
      `${memberId(1)} b:2@1 slave ${memberId(9)} 0 0 1 connected`,
      `${memberId(2)} b:1@1 master - 0 0 1 connected`,
      `${memberId(3)} a\x1b:9@1,name\u202e master - 0 0 1 connected`,
    ].join('\n')
    const known = picture(nodes, [[1, { ...PROBE, barred: ['INFO', 'DBSIZE'], version: '7\x07', server: 'x\x07' }]], {
      barred: ['INFO', 'CLUSTER INFO'],
    })
    expect(known.nodes.map(({ host, port }) => `${host}:${port}`)).toEqual(['a\\u{1b}:9', 'b:1', 'b:2'])
    expect([known.barred, known.nodes[0]!.hostname, known.nodes[2]!.version, known.nodes[2]!.server]).toEqual([
      ['CLUSTER INFO', 'DBSIZE', 'INFO'],
      'name\\u{202e}',
      '7\\u{7}',
      'x\\u{7}',
    ])
  })

  it('says how far a replica is behind, where both say where they are', () => {
    const nodes = `${line(1, 'master')}\n${memberId(2)} redis:2@1 slave ${memberId(1)} 0 0 1 connected`
    const lag = (written: bigint | undefined, applied: bigint | undefined): unknown =>
      picture(nodes, [
        [1, { ...PROBE, replicationOffset: written }],
        [2, { ...PROBE, replicationOffset: applied }],
      ]).nodes.map(({ replicationLagBytes }) => replicationLagBytes)
    expect([lag(9n, 4n), lag(4n, 9n), lag(undefined, 4n), lag(9n, undefined)]).toEqual([
      [undefined, 5],
      [undefined, 0],
      [undefined, undefined],
      [undefined, undefined],
    ])
  })

  it('is the same at another time, and another with another node', () => {
    const known = picture(line(1, 'master'))
    expect([sameSnapshot(known, { ...known, takenAtMs: 9 }), sameSnapshot(known, picture(line(2, 'master')))]).toEqual([
      true,
      false,
    ])
  })
})
