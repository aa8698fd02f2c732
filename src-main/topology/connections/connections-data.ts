import type { DatabaseSize } from '../../client/replies/info.ts'

/** Says whose a key or a metric is. */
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

/** Which keys of a connection are meant. Each call names it, so that a choice in one window or dialog never moves another's writes. */
export interface Keyspace {
  readonly db: number
  /** The name under which sentinels watch the primary. Only on a connection to a sentinel. */
  readonly group?: string | undefined
  /** Read from a replica in place of a primary that is down. Nothing can be written then. */
  readonly fromReplica?: boolean | undefined
}

/** The servers that a keyspace stands for at the moment. */
export interface Destination {
  readonly db: number
  /** Also for a connection to a server that sentinels watch. */
  readonly group: string | undefined
  readonly isCluster: boolean
  /** Those that are read and written: one without cluster mode, and one for a single key. */
  readonly servers: readonly NodeLabel[]
  /** `host:port` as the user gave it, if that is a replica and not among `servers`. */
  readonly typedReplica: string | undefined
  /** The primaries that don't answer while a replica of theirs does. */
  readonly downPrimaries: readonly NodeLabel[]
}

export interface Databases {
  /** How many the servers have; undefined if they don't say. */
  readonly count: number | undefined
  /** Those that have keys, by number. */
  readonly filled: readonly DatabaseSize[]
  /** False if a server did not tell its keys, so that `filled` may lack some. */
  readonly isCounted: boolean
}
