import { describe, expect, it } from 'vitest'
import { topologyChanges } from '../../../src-main/topology/topology-diff.ts'
import type { Shard, Topology, TopologyNode } from '../../../src-main/topology/topology.ts'
import { nodeId, sampleNode, sampleTopology } from '../renderer/topology-samples.ts'

/** Nodes 0, 1 and 2 are the primaries of A, B and C; 3, 4 and 5 their replicas. */
const BEFORE = sampleTopology(3)
function withNodes(changes: Readonly<Record<number, Partial<TopologyNode>>>, topology = BEFORE): Topology {
  return { ...topology, nodes: topology.nodes.map((node) => ({ ...node, ...changes[node.port - 7000] })) }
}
function withSlots(...ranges: Shard['slotRanges'][]): Topology {
  return { ...BEFORE, shards: BEFORE.shards.map((shard, i) => ({ ...shard, slotRanges: ranges[i] ?? [] })) }
}
const named = (number: number, shard: string | undefined): unknown => ({
  nodeId: nodeId(number),
  address: `127.0.0.1:${7000 + number}`,
  shard,
})

describe('what happened to a node', () => {
  it.each<[string, Partial<TopologyNode>, Partial<TopologyNode>, readonly unknown[]]>([
    [
      'it fails, with the reason',
      {},
      { health: 'fail', reason: 'no answer' },
      [{ kind: 'health', before: 'ok', after: 'fail', reason: 'no answer', trouble: undefined }],
    ],
    ['it is asked for the first time', { health: 'unknown', version: undefined }, {}, []],
    [
      'its role is known at last',
      { role: 'unknown', primaryId: undefined },
      { role: 'primary', primaryId: undefined },
      [],
    ],
    [
      'it takes over',
      {},
      { role: 'primary', primaryId: undefined, configEpoch: '9' },
      [{ kind: 'promoted', configEpoch: '9' }],
    ],
    [
      'it becomes a replica',
      { role: 'primary', primaryId: undefined },
      { primaryId: nodeId(1) },
      [{ kind: 'demoted', primary: named(1, 'B') }],
    ],
    ['it follows another primary', {}, { primaryId: nodeId(2) }, [{ kind: 'follows', primary: named(2, 'C') }]],
    ['it follows nobody any more', {}, { primaryId: undefined }, [{ kind: 'follows', primary: undefined }]],
    ['a replica hears of an epoch', {}, { configEpoch: '9' }, []],
    [
      'a primary has a new epoch',
      { role: 'primary', primaryId: undefined },
      { role: 'primary', primaryId: undefined, configEpoch: '9' },
      [{ kind: 'epoch', before: '1', after: '9' }],
    ],
    ['it is at another host', { host: 'old' }, {}, [{ kind: 'address', before: 'old:7003' }]],
    ['it is at another port', { port: 1 }, {}, [{ kind: 'address', before: '127.0.0.1:1' }]],
    ['its address is known at last', { host: '', port: 0 }, {}, []],
    ['it was updated', { version: '7.0.15' }, {}, [{ kind: 'version', before: '7.0.15', after: '7.2.4' }]],
    ['its version is hidden', {}, { version: undefined }, []],
  ])('is told where %s', (_, before, after, changes) => {
    const [old, now] = [withNodes({ 3: before }), withNodes({ 3: after })]
    expect(topologyChanges(old, now)).toEqual(changes.map((change) => ({ node: named(3, 'A'), ...(change as object) })))
  })
})

describe('what happened to a cluster', () => {
  it('is told in the order of its weight', () => {
    const gone = {
      ...BEFORE,
      state: 'fail' as const,
      viewOf: 'other',
      nodes: [...BEFORE.nodes.filter(({ port }) => port !== 7005), sampleNode(8)],
      shards: [{ ...BEFORE.shards[0]!, formerPrimaryIds: [nodeId(8)] }, ...BEFORE.shards.slice(1)],
    }
    expect(topologyChanges(BEFORE, withNodes({ 2: { health: 'pfail' } }, gone))).toEqual([
      { kind: 'state', before: 'ok', after: 'fail' },
      { kind: 'health', node: named(2, 'C'), before: 'ok', after: 'pfail', reason: undefined, trouble: undefined },
      { kind: 'joined', node: named(8, 'A'), role: 'primary' },
      { kind: 'left', node: named(5, 'C'), role: 'replica' },
      { kind: 'viewer', before: nodeId(0), after: 'other' },
    ])
  })

  it('has each way that slots went, up to the last slot, and those that nobody serves', () => {
    const [before, after] = [
      withSlots([[0, 99]], [[100, 199]], [[16_380, 16_383]]),
      withSlots(
        [
          [0, 9],
          [12, 12],
          [150, 160],
        ],
        [
          [10, 11],
          [100, 149],
        ],
        [
          [16_380, 16_382],
          [300, 301],
        ],
      ),
    ]
    expect(topologyChanges(before, after)).toEqual([
      { kind: 'slots', ranges: [[10, 11]], count: 2, from: 'A', to: 'B' },
      { kind: 'slots', ranges: [[13, 99]], count: 87, from: 'A', to: undefined },
      { kind: 'slots', ranges: [[150, 160]], count: 11, from: 'B', to: 'A' },
      { kind: 'slots', ranges: [[161, 199]], count: 39, from: 'B', to: undefined },
      { kind: 'slots', ranges: [[300, 301]], count: 2, from: undefined, to: 'C' },
      { kind: 'slots', ranges: [[16_383, 16_383]], count: 1, from: 'C', to: undefined },
    ])
  })

  it('has slots that were put on their way and those that arrived, each pair of nodes for itself', () => {
    const to = (target: number, ...slots: number[]) => slots.map((slot) => ({ slot, toNodeId: nodeId(target) }))
    const from = (source: number, ...slots: number[]) => slots.map((slot) => ({ slot, fromNodeId: nodeId(source) }))
    const before = withNodes({ 0: { migrating: to(1, 5, 6) }, 2: { importing: from(1, 7000) } })
    const after = withNodes({ 0: { migrating: [...to(1, 9, 6, 8), ...to(2, 10)] }, 1: { importing: from(0, 6, 8, 9) } })
    expect(topologyChanges(before, after)).toEqual([
      { kind: 'opened', slots: [[8, 9]], count: 2, from: named(0, 'A'), to: named(1, 'B') },
      { kind: 'opened', slots: [[10, 10]], count: 1, from: named(0, 'A'), to: named(2, 'C') },
      { kind: 'closed', slots: [[5, 5]], count: 1, from: named(0, 'A'), to: named(1, 'B') },
      { kind: 'closed', slots: [[7000, 7000]], count: 1, from: named(1, 'B'), to: named(2, 'C') },
    ])
  })
})
