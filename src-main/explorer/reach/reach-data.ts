/** Says whose a key or a figure is. */
export interface NodeLabel {
  readonly nodeId: string
  readonly host: string
  readonly port: number
  readonly role: 'primary' | 'replica' | 'unknown'
  /** The letter of its shard. */
  readonly shard: string | undefined
  readonly colorIndex: number | undefined
}

/** How much of a node's time scans may take. */
export type ScanSpeed = 'gentle' | 'normal' | 'fast'

/** What all scans of this app have asked of one node in the last seconds. */
export interface ScanLoad {
  readonly commandsPerS: number
  /** The share of the time in which the node worked on them, from 0 to 1. It is measured here, so it errs on the high side. */
  readonly busyShare: number
}
