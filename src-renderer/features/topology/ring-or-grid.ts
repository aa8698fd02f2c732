import type { Topology } from '../../../src-main/contract/model.ts'
import { gridLayout } from './grid-layout.ts'
import { ringLayout } from './ring-layout.ts'
import { groupByShard } from './shard-groups.ts'
import type { TopologyLayout } from './topology-layout.ts'

/**
 * Lays out a cluster for a picture of `width` x `height` pixels. A few shards are placed around a ring of all 16384 slots. If they
 * do not fit, they become tiles in a grid, which may be taller than `height`. Text has a fixed size, so nothing is scaled down.
 */
export function layoutTopology(topology: Topology, width: number, height: number): TopologyLayout {
  const groups = groupByShard(topology)
  return ringLayout(groups, width, height) ?? gridLayout(groups, width, height)
}
