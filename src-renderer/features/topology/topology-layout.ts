import type { Box, Point } from '../../ui/geometry.ts'

/** How much a node's mark shows: `card` has two lines, `row` has one, `chip` has only the port. */
export type NodeForm = 'card' | 'row' | 'chip'

export interface NodeBox extends Box {
  readonly nodeId: string
  readonly form: NodeForm
}

export interface ShardBox extends Box {
  readonly letter: string | undefined
  readonly colorIndex: number | undefined
  readonly slotCount: number
  /** Whether the shard's primary is missing from the node list. Its place stays empty. */
  readonly primaryMissing: boolean
}

export interface RingArc {
  readonly letter: string
  readonly colorIndex: number
  readonly first: number
  readonly last: number
  readonly path: string
}

export interface Spoke {
  readonly letter: string
  readonly colorIndex: number
  readonly path: string
}

export interface SlotRing {
  readonly centre: Point
  readonly innerRadius: number
  readonly outerRadius: number
  readonly arcs: readonly RingArc[]
  readonly spokes: readonly Spoke[]
}

export interface TopologyLayout {
  readonly width: number
  readonly height: number
  /** undefined in the grid layout. */
  readonly ring: SlotRing | undefined
  /** The point from which commands start. */
  readonly client: Point
  readonly shards: readonly ShardBox[]
  readonly nodes: readonly NodeBox[]
}
