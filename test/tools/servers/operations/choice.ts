import type { Primary } from '../kind-cluster.ts'

/** The primary that has the fewest slots, and so takes the least time to drain. */
export function smallest(primaries: readonly Primary[]): Primary {
  return primaries.reduce((least, one) => (one.slotCount < least.slotCount ? one : least))
}
