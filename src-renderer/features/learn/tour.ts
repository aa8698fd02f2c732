import type { Topology, TopologyNode } from '../../../src-main/contract/model.ts'
import { servingPrimaries } from './lessons/scene.ts'
import { shardOfSlot } from '../topology/shard-groups.ts'

export const TOUR_STEPS = ['topology', 'terminal', 'trace', 'slots', 'keys', 'figures', 'drills', 'home'] as const
export type TourStep = (typeof TOUR_STEPS)[number]

/** One of the sample keys. */
export const TOUR_KEY = 'tour:greeting'
export const TOUR_SLOT = 7429

/** A primary that answers MOVED for the tour's key; undefined unless the cluster works and has one. */
export function wrongNodeIn(topology: Topology): TopologyNode | undefined {
  const ownerId = shardOfSlot(topology, TOUR_SLOT)?.primaryId
  return topology.state === 'ok' && ownerId !== undefined
    ? servingPrimaries(topology).find(({ nodeId }) => nodeId !== ownerId)
    : undefined
}
