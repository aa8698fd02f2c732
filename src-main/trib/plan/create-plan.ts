import { improveAffinity, type AffinityVerdict } from './anti-affinity.ts'
import { allocateSlots } from '../../shared/slots.ts'
import type { SlotRange } from '../../shared/slots.ts'
import { allocateReplicas, interleaveHosts, type ReplicaPlacement } from './allocate-replicas.ts'
import type { PlanNode } from './plan-node.ts'

export interface PrimaryPlacement<N extends PlanNode> {
  readonly node: N
  readonly range: SlotRange
}

export interface CreatePlan<N extends PlanNode> {
  /** All nodes in the order given. */
  readonly nodes: readonly N[]
  readonly primaries: readonly PrimaryPlacement<N>[]
  /** As first placed. This is what is announced. */
  readonly firstPlacement: readonly ReplicaPlacement<N>[]
  /** After moving replicas away from their primary's host, if that is possible. */
  readonly replicas: readonly ReplicaPlacement<N>[]
  readonly affinity: AffinityVerdict
}

export type CreateRefusal = { readonly primaryCount: number; readonly nodesNeeded: number }

/** With fewer primaries, no majority is left to replace a failed one. */
export const MIN_PRIMARIES_FOR_FAILOVER = 3

/** How many nodes a cluster with this many replicas per primary needs; undefined if there are enough. */
export function refuseCreate(nodeCount: number, replicas: number): CreateRefusal | undefined {
  const primaryCount = Math.floor(nodeCount / (replicas + 1))
  return primaryCount > 0 ? undefined : { primaryCount, nodesNeeded: replicas + 1 }
}

/**
 * Plans a new cluster as redis-trib does: takes primaries from the hosts in turn, deals the slots evenly, and puts replicas on other hosts
 * than their primary if possible. Deterministic: the same nodes give the same plan. The caller must have checked {@link refuseCreate}.
 */
export function planCreate<N extends PlanNode>(nodes: readonly N[], replicas: number): CreatePlan<N> {
  const primaryCount = Math.floor(nodes.length / (replicas + 1))
  const interleaved = interleaveHosts(nodes)
  const primaryNodes = interleaved.slice(0, primaryCount)
  const ranges = allocateSlots(primaryCount)
  const firstPlacement = allocateReplicas(primaryNodes, interleaved.slice(primaryCount), replicas)
  const improved = improveAffinity(primaryNodes, firstPlacement)
  return {
    nodes,
    primaries: primaryNodes.map((node, i) => ({ node, range: ranges[i]! })),
    firstPlacement,
    replicas: improved.placements,
    affinity: improved.verdict,
  }
}
