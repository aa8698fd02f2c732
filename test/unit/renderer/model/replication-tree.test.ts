import { describe, expect, it } from 'vitest'
import type { ReplicationFacts, TopologyNode } from '../../../../src-main/contract/model.ts'
import { backlogRing } from '../../../../src-renderer/features/topology/replication/backlog-ring.ts'
import { replicationTree } from '../../../../src-renderer/features/topology/replication/replication-tree.ts'
import { boxesOverlap } from '../../../../src-renderer/ui/geometry.ts'
import { nodeId, sampleNode } from '../topology-samples.ts'

const replica = (number: number, source: number, changes: Partial<TopologyNode> = {}): TopologyNode =>
  sampleNode(number, { role: 'replica', primaryId: nodeId(source), ...changes })
const treeOf = (primary: TopologyNode | undefined, replicas: TopologyNode[], width = 600) =>
  replicationTree({ shard: undefined, primary, replicas }, width)

describe('the tree of who copies whom', () => {
  it('goes from left to right, and a chain is a straight line', () => {
    const { cards, edges } = treeOf(sampleNode(0), [replica(1, 0), replica(2, 0), replica(3, 1)])
    const columns = [...new Set(cards.map(({ x }) => x))]
    expect(cards.map(({ node, x, number }) => [node.port, columns.indexOf(x), number])).toEqual([
      [7000, 0, 0],
      [7001, 1, 1],
      [7002, 1, 3],
      [7003, 2, 2],
    ])
    expect(new Set(cards.filter(({ node }) => node.port !== 7002).map(({ y }) => y)).size).toBe(1)
    expect(edges.map(({ replicaId }) => replicaId)).toEqual([1, 2, 3].map(nodeId))
  })

  it('shows everyone, also without a primary, and when two copy each other', () => {
    const orphans = treeOf(undefined, [replica(1, 0), replica(2, 0)])
    expect([orphans.cards.length, orphans.edges.length]).toEqual([2, 0])
    const circle = treeOf(undefined, [replica(1, 2), replica(2, 1)])
    expect(circle.cards).toHaveLength(2)
    expect(boxesOverlap(circle.cards[0]!, circle.cards[1]!)).toBe(false)
  })
})

describe('the backlog as a ring', () => {
  const facts = (offset: number, next?: 'full' | 'partial'): ReplicationFacts => ({
    historyId: '',
    earlier: undefined,
    offset,
    backlog: { sizeBytes: 1000, heldBytes: 1000, firstOffset: 1 },
    resyncs: { full: 0, partial: 0 },
    link: next && {
      state: 'connect',
      silentSeconds: undefined,
      downSeconds: 1,
      copied: undefined,
      isReadOnly: true,
      next: { how: next, why: 'backlog', missedBytes: 0 },
    },
  })
  const ringOf = (...replicas: ReplicationFacts[]) =>
    backlogRing(
      sampleNode(0, { replication: facts(5000) }),
      replicas.map((replication, index) => ({ number: index + 1, node: replica(index + 1, 0, { replication }) })),
      { x: 0, y: 0 },
      { inner: 50, outer: 60 },
    )!

  it('has the newest byte at the top and older ones anticlockwise', () => {
    const [latest, quarter, half] = ringOf(facts(5000), facts(4750), facts(4500)).marks
    expect(
      [latest, quarter, half].map((mark) => [mark!.place!.x, mark!.place!.y].map((value) => Math.round(value) + 0)),
    ).toEqual([
      [0, -60],
      [-60, 0],
      [0, 60],
    ])
  })

  it('puts replicas at the same place side by side', () => {
    const { marks } = ringOf(facts(5000), facts(5000), facts(5000))
    const distances = marks.flatMap((one, index) =>
      marks.slice(index + 1).map((other) => Math.hypot(one.at.x - other.at.x, one.at.y - other.at.y)),
    )
    expect(Math.min(...distances)).toBeGreaterThan(18)
  })

  it('has no place for a replica whose data was overwritten', () => {
    expect(ringOf(facts(100, 'full')).marks).toMatchObject([{ isBeyond: true, place: undefined, missedBytes: 4900 }])
  })
})
