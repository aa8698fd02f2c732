import { describe, expect, it } from 'vitest'
import { parseClusterNodes } from '../../../src-main/client/replies/nodes.ts'
import { NodeViews } from '../../../src-main/topology/node-views.ts'
import { tagSkew } from '../../../src-main/lab/tag-skew.ts'
import { topologyChanges } from '../../../src-main/topology/topology-diff.ts'
import type { Topology, TopologyNode } from '../../../src-main/topology/topology.ts'
import { nodeId, sampleNode, sampleTopology } from '../renderer/topology-samples.ts'
import { clusterNodesText, memberId } from '../client/cluster-nodes-sample.ts'

const before = sampleTopology(3)
const withNode = (id: number, changes: Partial<TopologyNode>, topology: Topology = before): Topology => ({
  ...topology,
  nodes: topology.nodes.map((node) => (node.nodeId === nodeId(id) ? { ...node, ...changes } : node)),
})
const name = (id: number, shard: string | undefined) => ({
  nodeId: nodeId(id),
  address: `127.0.0.1:${7000 + id}`,
  shard,
})

describe('what happened to a node', () => {
  it.each<[string, Topology, Topology, unknown[]]>([
    [
      'it is not well',
      before,
      withNode(1, { health: 'pfail', reason: 'why' }),
      [{ kind: 'health', node: name(1, 'B'), before: 'ok', after: 'pfail', reason: 'why', trouble: undefined }],
    ],
    [
      'it claims its slots anew',
      before,
      withNode(0, { configEpoch: '9' }),
      [{ kind: 'epoch', node: name(0, 'A'), before: '1', after: '9' }],
    ],
    ['a replica has another epoch: nothing', before, withNode(3, { configEpoch: '9' }), []],
    [
      'it follows another primary',
      before,
      withNode(3, { primaryId: nodeId(1) }),
      [{ kind: 'follows', node: name(3, 'A'), primary: name(1, 'B') }],
    ],
    [
      'it follows one nobody knows',
      before,
      withNode(3, { primaryId: 'f'.repeat(40) }),
      [
        {
          kind: 'follows',
          node: name(3, 'A'),
          primary: { nodeId: 'f'.repeat(40), address: 'ffffffff', shard: undefined },
        },
      ],
    ],
    [
      'it leads now',
      before,
      withNode(3, { role: 'primary', primaryId: undefined, configEpoch: '7' }),
      [{ kind: 'promoted', node: name(3, 'A'), configEpoch: '7' }],
    ],
    [
      'it leads no more',
      before,
      withNode(0, { role: 'replica', primaryId: nodeId(3) }),
      [{ kind: 'demoted', node: name(0, 'A'), primary: name(3, 'A') }],
    ],
    ['its role is known now: nothing', withNode(0, { role: 'unknown' }), before, []],
    [
      'it moved',
      before,
      withNode(0, { host: 'other' }),
      [{ kind: 'address', node: { ...name(0, 'A'), address: 'other:7000' }, before: '127.0.0.1:7000' }],
    ],
    ['its address is known now: nothing', withNode(0, { host: '' }), before, []],
    [
      'it was upgraded',
      before,
      withNode(0, { version: '8.0.0' }),
      [{ kind: 'version', node: name(0, 'A'), before: '7.2.4', after: '8.0.0' }],
    ],
    ['its version is known now: nothing', withNode(0, { version: undefined }), before, []],
    ['it does not tell its version any more: nothing', before, withNode(0, { version: undefined }), []],
    [
      'it came',
      before,
      { ...before, nodes: [...before.nodes, sampleNode(9)] },
      [{ kind: 'joined', node: name(9, undefined), role: 'primary' }],
    ],
    [
      'it went',
      { ...before, nodes: [...before.nodes, sampleNode(9)] },
      before,
      [{ kind: 'left', node: name(9, undefined), role: 'primary' }],
    ],
    [
      'another one is looked from',
      before,
      { ...before, viewOf: 'x:1' },
      [{ kind: 'viewer', before: nodeId(0), after: 'x:1' }],
    ],
    ['the cluster fails', before, { ...before, state: 'fail' }, [{ kind: 'state', before: 'ok', after: 'fail' }]],
  ])('is told: %s', (_, old, now, changes) => {
    expect(topologyChanges(old, now)).toEqual(changes)
  })

  it('is told of slots by where they came from and went to, and of open ones in ranges', () => {
    const [a, b, c] = before.shards
    const lost = {
      ...before,
      shards: [
        { ...a!, slotRanges: [[2, 5460]] as const },
        {
          ...b!,
          slotRanges: [
            [1, 1],
            [5461, 10922],
          ] as const,
        },
        c!,
      ],
    }
    expect(topologyChanges(before, lost)).toEqual([
      { kind: 'slots', ranges: [[0, 0]], count: 1, from: 'A', to: undefined },
      { kind: 'slots', ranges: [[1, 1]], count: 1, from: 'A', to: 'B' },
    ])
    const moving = (...slots: number[]): Topology =>
      withNode(0, { migrating: slots.map((slot) => ({ slot, toNodeId: nodeId(1) })) })
    const ends = { from: name(0, 'A'), to: name(1, 'B') }
    expect(topologyChanges(moving(5), moving(9, 5, 8, 3))).toEqual([
      {
        kind: 'opened',
        slots: [
          [3, 3],
          [8, 9],
        ],
        count: 3,
        ...ends,
      },
    ])
    expect(topologyChanges(moving(5, 6), moving(6, 7))).toEqual([
      { kind: 'opened', slots: [[7, 7]], count: 1, ...ends },
      { kind: 'closed', slots: [[5, 5]], count: 1, ...ends },
    ])
  })
})

describe('what nodes believe', () => {
  const lines = (text: string) => parseClusterNodes(text)
  const at = { host: 'asked', port: 9 }

  it('is told with all its parts', () => {
    const views = new NodeViews()
    const [a, b] = [memberId(0), memberId(1)]
    views.take(
      a,
      lines(`${a} :0@0 myself,master - 0 0 5 disconnected 0-9 20\n${b} h:2@1 slave,fail ${a} 0 0 0 disconnected`),
      at,
      70,
    )
    expect(views.picture([a, b], 99)).toEqual({
      takenAtMs: 99,
      nodeCount: 2,
      subjects: [a, b],
      disputedCount: 0,
      hiddenGroupCount: 0,
      groups: [{ viewerIds: [a], oldestAtMs: 70, beliefs: [0, 1] }],
      silent: [{ nodeId: b, reason: undefined }],
      beliefs: [
        {
          role: 'primary',
          primaryId: undefined,
          health: 'ok',
          linkState: 'connected',
          configEpoch: '5',
          address: 'asked:9',
          slotRanges: [
            [0, 9],
            [20, 20],
          ],
          slotCount: 11,
        },
        {
          role: 'replica',
          primaryId: a,
          health: 'fail',
          linkState: 'disconnected',
          configEpoch: '0',
          address: 'h:2',
          slotRanges: [],
          slotCount: 0,
        },
      ],
    })
    expect([views.readAtMs(a), views.readAtMs(b)]).toEqual([70, 0])
    const healthOf = (flags: string): unknown => {
      const one = new NodeViews()
      one.take(a, lines(`${b} h:2@1 ${flags} - 0 0 0 connected`), at, 1)
      return one.picture([a, b], 1).beliefs[0]?.health
    }
    expect(['master', 'master,fail?', 'master,fail', 'master,noaddr', 'handshake'].map(healthOf)).toEqual([
      'ok',
      'pfail',
      'fail',
      'noaddr',
      'handshake',
    ])
  })

  it('is kept for members only, and so is why they are silent', () => {
    const views = new NodeViews()
    for (const member of [0, 1]) views.take(memberId(member), lines(clusterNodesText(4, member)), at, 1)
    for (const member of [2, 3]) views.silence(memberId(member), `gone\x1b ${member}`)
    views.keepOnly(new Set([memberId(0), memberId(2)]))
    const { groups, silent } = views.picture([0, 1, 2, 3].map(memberId), 1)
    expect([groups.flatMap(({ viewerIds }) => viewerIds), silent]).toEqual([
      [memberId(0)],
      [
        { nodeId: memberId(1), reason: undefined },
        { nodeId: memberId(2), reason: 'gone\\u{1b} 2' },
        { nodeId: memberId(3), reason: undefined },
      ],
    ])
  })
})

describe('whether keys are spread evenly', () => {
  const shards = ['A', 'B'].map((shard) => ({ shard, slotCount: 8192 }))
  const skew = (count: number, key: (i: number) => string) =>
    tagSkew(
      Array.from({ length: count }, (_, i) => key(i)),
      shards,
      (slot) => (slot < 8192 ? 'A' : 'B'),
    )

  it('is judged from thirty keys on', () => {
    expect([skew(29, () => '{t}').verdict, skew(30, () => '{t}').verdict]).toEqual(['few', 'one-tag'])
  })

  it('is denied where one tag has more than half as much again as its share', () => {
    expect(skew(100, (i) => (i < 50 ? '{t}' : `k${i}`)).verdict).not.toBe('one-tag')
    expect(skew(100, (i) => (i < 51 ? '{t}' : `k${i}`)).verdict).toBe('one-tag')
  })

  it('is shown with the twenty fullest slots and tags', () => {
    const { tags, slots, tagCount, slotCount } = skew(60, (i) => `{${i % 30}}`)
    expect([tags.length, slots.length, tagCount, slotCount, slots[0]!.keyCount]).toEqual([20, 20, 30, 30, 2])
    expect(tagSkew([], [{ shard: 'A', slotCount: 0 }], () => 'A').shards).toEqual([])
  })
})
