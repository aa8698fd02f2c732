import type { NodeLabel } from '../explorer/reach/reach-data.ts'

/* The figures of each node. */

export const figureSchemas = {} as const

export const figureTimeLimitsS = {} as const

/** A connection in a few figures, summed over the nodes that answered. The answer to `figures.glance`. */
export interface Glance {
  readonly answeredCount: number
  readonly nodeCount: number
  readonly opsPerS: number | undefined
  /** The latest values of `opsPerS`, oldest first. */
  readonly opsTrail: readonly number[]
  readonly usedBytes: number | undefined
  readonly clientCount: number | undefined
  readonly alerts: readonly FigureAlert[]
}

export interface FigureAlert {
  /** `value` is a share of the limit for memory and clients, a count a second for evictions and rejected, bytes for lag, and 1 for save-failed. */
  readonly kind: 'memory' | 'clients' | 'evictions' | 'rejected' | 'lag' | 'save-failed'
  readonly node: NodeLabel
  readonly value: number
}

export type FigureAnswers = Record<never, never>

export type FigureEvents = Record<never, never>
