import { FLAG_FAIL, FLAG_PFAIL, FLAG_PRIMARY } from './flags.ts'

/** All that the counts depend on. */
export interface Counted {
  readonly flags: number
  readonly slotCount: number
  readonly replicas: readonly unknown[]
}

/**
 * How many of the known nodes are of each kind. Redis walks all nodes to find out; a thousand nodes that each hear of
 * five hundred primaries would do little else. `ClusterNode` keeps these counts up to date whenever it is changed.
 */
export class Census {
  primariesWithSlots = 0
  /** Primaries with slots that are neither suspected nor failed. */
  reachablePrimaries = 0
  failedSlotOwners = 0
  primariesWithReplicas = 0

  /** Adds a node to the counts, or takes it out of them with -1. */
  count({ flags, slotCount, replicas }: Counted, by: 1 | -1): void {
    if (slotCount > 0 && flags & FLAG_FAIL) this.failedSlotOwners += by
    if (!(flags & FLAG_PRIMARY)) return
    if (replicas.length > 0) this.primariesWithReplicas += by
    if (slotCount === 0) return
    this.primariesWithSlots += by
    if (!(flags & (FLAG_FAIL | FLAG_PFAIL))) this.reachablePrimaries += by
  }
}
