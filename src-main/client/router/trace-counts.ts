import type { NodeAddress } from '../../shared/address.ts'

export interface SlotTally {
  readonly slot: number
  readonly commands: number
  readonly moved: number
  readonly ask: number
  readonly errors: number
}

export interface NodeTally {
  readonly node: NodeAddress
  readonly shard: string | undefined
  /** How often it was asked. */
  readonly hops: number
  readonly moved: number
  readonly ask: number
  readonly errors: number
  readonly meanMs: number
  readonly slowestMs: number
}

export interface TraceTallies {
  /** Most commands first, at most 200. */
  readonly slots: readonly SlotTally[]
  readonly slotCount: number
  /** In the order in which they were first asked, at most 2000. */
  readonly nodes: readonly NodeTally[]
}
