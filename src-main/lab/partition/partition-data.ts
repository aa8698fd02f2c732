/* The partitioning lab's results. Plain data: it goes to the page as it is. */

export type SchemeName = 'range' | 'modulo' | 'ring' | 'virtual-ring' | 'slots'

/** A node with weight 2 should get twice the keys of one with weight 1. */
export interface WeightedNode {
  /** Stays with the node when others come and go. 0 is node A. */
  readonly id: number
  readonly weight: number
}

/** From `start`, a share of the whole space from 0 to 1, up to the next stretch. */
export interface Stretch {
  readonly start: number
  readonly nodeId: number
}

/** Where one scheme has put the keys on one set of nodes. */
export interface Spread {
  readonly stretches: readonly Stretch[]
  readonly keyCounts: readonly { readonly nodeId: number; readonly count: number; readonly fairCount: number }[]
  /** The load of the fullest node, as a multiple of its fair share. */
  readonly imbalance: number
}

export interface SchemeResult {
  readonly scheme: SchemeName
  /** undefined before the first change. */
  readonly before: Spread | undefined
  readonly after: Spread
  /** Keys that belong to another node now. */
  readonly movedCount: number
  /** Of one look-up for each key after the change, those that reach a node without the key. */
  readonly missCount: number
  /** Those that are answered MOVED, and find the key at the second node. */
  readonly redirectCount: number
  /** The formula's numbers for the first key: its hash, rank or slot, and the node that follows. */
  readonly example: { readonly position: number; readonly nodeId: number }
}

export interface Comparison {
  readonly keyCount: number
  /** The first key, fit for display. */
  readonly exampleKey: string
  /** The fewest keys that any scheme with even load has to move. */
  readonly leastMovedCount: number
  readonly schemes: readonly SchemeResult[]
}
