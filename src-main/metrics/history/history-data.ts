import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import type { Silence } from '../silence.ts'

export type MetricName =
  | 'opsPerS'
  | 'usedBytes'
  | 'clientCount'
  | 'hitShare'
  | 'lagBytes'
  | 'cpuShare'
  | 'inBytesPerS'
  | 'outBytesPerS'
  | 'evictionsPerS'
  | 'keyCount'
  | 'expiriesPerS'

/** One node at one moment. What its server doesn't tell is missing. */
export type NodeMetrics = Readonly<Partial<Record<MetricName, number | undefined>>>

/** All nodes at one moment. */
export interface MetricRound {
  readonly atMs: number
  /** In the order of the nodes; null for one that did not answer. */
  readonly figures: readonly (NodeMetrics | null)[]
}

export interface WatchedNode {
  readonly node: NodeLabel
  /** 0 if it has no limit. */
  readonly maxBytes: number | undefined
  /** A built-in node tells the CPU time of its whole process, in which other nodes and the app may run. */
  readonly sharesProcess: boolean
}

export interface MetricHistory {
  readonly nodes: readonly WatchedNode[]
  /** Oldest first. */
  readonly rounds: readonly MetricRound[]
  /** There are later rounds, which did not fit into this answer. */
  readonly hasMore: boolean
  readonly everyMs: number
  /** Rounds that are further apart than this have a time between them in which nobody was asked. */
  readonly longestStepMs: number
  readonly silences: readonly Silence[]
}

/** A connection in a few metrics, summed over the nodes that answered. The answer to `metrics.glance`. */
export interface Glance {
  readonly answeredCount: number
  readonly nodeCount: number
  readonly opsPerS: number | undefined
  /** The latest values of `opsPerS`, oldest first. */
  readonly opsTrail: readonly number[]
  readonly usedBytes: number | undefined
  readonly clientCount: number | undefined
  readonly alerts: readonly MetricAlert[]
}

export interface MetricAlert {
  /** `value` is a share of the limit for memory and clients, a count a second for evictions and rejected, bytes for lag, and 1 for save-failed. */
  readonly kind: 'memory' | 'clients' | 'evictions' | 'rejected' | 'lag' | 'save-failed'
  readonly node: NodeLabel
  readonly value: number
}
