import { describe, expect, it } from 'vitest'
import type { Topology } from '../../../../src-main/contract/model.ts'
import type { ChangePreview } from '../../../../src-main/contract/trib.ts'
import { changeMap, moveRows, slotRuns } from '../../../../src-renderer/features/change/change-map.ts'

const shard = (letter: string, colorIndex: number, ...slotRanges: [number, number][]) => ({
  letter,
  colorIndex,
  primaryId: letter.toLowerCase(),
  replicaIds: [],
  slotRanges,
  slotCount: 0,
})
const CLUSTER: Pick<Topology, 'shards' | 'nodes'> = {
  shards: [shard('A', 0, [0, 8191]), shard('C', 2, [8192, 16383])],
  nodes: [],
}
const move = (sourceId: string, targetId: string, ...ranges: [number, number][]): ChangePreview['moves'][number] => ({
  sourceId,
  targetId,
  ranges,
  cost: { keyCount: 1, sizeBytes: 2, estimatedMs: 3 },
})
const NODES = [
  { nodeId: 'a', address: 'h:1' },
  { nodeId: 'c', address: 'h:2' },
  { nodeId: 'new', address: 'h:3' },
]

describe('the slots before and after a change', () => {
  it('go to those who get them, newcomers included', () => {
    const { holders, before, after } = changeMap(CLUSTER, {
      moves: [move('a', 'new', [0, 99]), move('a', 'c', [100, 100])],
      nodes: NODES,
    })
    expect(holders).toEqual([
      { nodeId: 'a', address: 'h:1', letter: 'A', colorIndex: 0, before: 8192, after: 8091 },
      { nodeId: 'c', address: 'h:2', letter: 'C', colorIndex: 2, before: 8192, after: 8193 },
      { nodeId: 'new', address: 'h:3', letter: undefined, colorIndex: 3, before: 0, after: 100 },
    ])
    expect([before[0], after[0], after[100], after[101]]).toEqual([0, 2, 1, 0])
    expect(slotRuns(after, before)).toEqual([
      { first: 0, last: 99, holder: 2, isMoved: true },
      { first: 100, last: 100, holder: 1, isMoved: true },
      { first: 101, last: 8191, holder: 0, isMoved: false },
      { first: 8192, last: 16383, holder: 1, isMoved: false },
    ])
  })

  it('have a row for each pair of nodes, the largest first', () => {
    const moves = [move('a', 'c', [100, 100]), move('a', 'new', [0, 9], [20, 29])]
    const { holders } = changeMap(CLUSTER, { moves, nodes: NODES })
    expect(
      moveRows(moves, holders).map(({ source, target, slotCount }) => [source?.letter, target?.address, slotCount]),
    ).toEqual([
      ['A', 'h:3', 20],
      ['A', 'h:2', 1],
    ])
  })

  it('are found in a moment for a thousand primaries and slots that all move', () => {
    const shards = Array.from({ length: 1000 }, (_, i) => ({
      ...shard(`S${i}`, i),
      primaryId: `p${i}`,
      slotRanges: Array.from({ length: 16 }, (__, j): [number, number] => [
        (j * 1000 + i) % 16384,
        (j * 1000 + i) % 16384,
      ]),
    }))
    const moves = shards.map(({ primaryId, slotRanges }, i) => move(primaryId, `p${(i + 1) % 1000}`, ...slotRanges))
    const startedAt = performance.now()
    const map = changeMap({ shards, nodes: [] }, { moves, nodes: [] })
    expect([slotRuns(map.after, map.before).length, moveRows(moves, map.holders).length]).toEqual([
      expect.any(Number),
      1000,
    ])
    expect(performance.now() - startedAt).toBeLessThan(500)
  })
})
