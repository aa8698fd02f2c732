import type { KeptKeys } from './kept-keys.ts'
import type { KindCluster } from './kind-cluster.ts'

/** A row of the table. */
export interface Operation {
  readonly name: string
  /**
   * Does it with `slotscope trib`, as a user would, to a cluster of at least three primaries: each with a replica, or else the first of
   * one kind and the others of another.
   * Whether the cluster is whole and has all its keys is looked at afterwards, whatever the operation.
   * @throws Refused, or another error when anything else is not as it was to be
   */
  readonly run: (cluster: KindCluster, keys: KeptKeys) => Promise<void>
}
