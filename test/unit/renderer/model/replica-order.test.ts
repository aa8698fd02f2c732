import { expect, it } from 'vitest'
import { denseLayout, nodeShown, WHOLE } from '../../../../src-renderer/features/topology/dense-layout.ts'
import type { Box } from '../../../../src-renderer/ui/geometry.ts'
import { groupByShard } from '../../../../src-renderer/features/topology/shard-groups.ts'
import { layoutTopology } from '../../../../src-renderer/features/topology/ring-or-grid.ts'
import { sampleTopology } from '../topology-samples.ts'

const size = { width: 900, height: 560 }

/** As one reads: row by row, from the left. */
function asRead(nodes: readonly (Box & { readonly nodeId: string })[]): string[] {
  return nodes.toSorted((a, b) => a.y - b.y || a.x - b.x).map(({ nodeId }) => nodeId)
}

it.each([
  ['around the ring', 3, 2],
  ['in tiles', 9, 3],
  ['in small tiles', 20, 5],
])('replicas %s stand under their primary in the order of their addresses', (_, shardCount, replicasEach) => {
  const topology = sampleTopology(shardCount, replicasEach)
  const { nodes, ring } = layoutTopology(topology, size.width, size.height)
  expect(ring !== undefined).toBe(shardCount === 3)
  for (const { primaryId, replicaIds } of topology.shards) {
    const members = [primaryId, ...replicaIds]
    expect(asRead(nodes.filter(({ nodeId }) => members.includes(nodeId)))).toEqual(members)
  }
})

it('replicas of hundreds of nodes stand in that order, too', () => {
  const topology = sampleTopology(60, 5)
  const { tiles } = denseLayout(groupByShard(topology), size)
  const shown = tiles.map((tile) =>
    asRead(tile.nodes.map((node) => ({ nodeId: node.nodeId, ...nodeShown(WHOLE, tile, node) }))),
  )
  expect(shown).toEqual(topology.shards.map(({ primaryId, replicaIds }) => [primaryId, ...replicaIds]))
})
