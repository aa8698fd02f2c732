import type { Message } from '../../shared/message.ts'

/* The load of slots, and their keys. Plain data: it goes to the renderer as it is. */

/** `cpu` is in µs per second, `traffic` in bytes per second, in and out together. */
export type SlotMetric = 'keys' | 'memory' | 'cpu' | 'traffic'

export interface SlotLoads {
  readonly metric: SlotMetric
  /** Grows whenever a value changes. */
  readonly version: number
  /** When the last pass over all primaries ended, Unix ms; 0 before the first. */
  readonly takenAtMs: number
  /** One value per slot; -1 if unknown. Undefined if the caller already has this version. */
  readonly values: readonly number[] | undefined
  /** Number of slots with a known value. */
  readonly knownCount: number
  /** The metrics that at least one node of this cluster measures per slot. */
  readonly served: readonly SlotMetric[]
  /** The command that the key counts come from. */
  readonly source: 'CLUSTER SLOT-STATS' | 'CLUSTER COUNTKEYSINSLOT' | 'both' | undefined
}

export interface SlotKey {
  /** The name for display: invisible characters are escaped and long names are cut. */
  readonly name: string
  /** Whether `name` is exactly the key. */
  readonly isExact: boolean
  readonly type: string | undefined
  /** Milliseconds to live; -1 without an expiry, undefined if unknown. */
  readonly ttlMs: number | undefined
  /** From MEMORY USAGE; undefined if unknown. */
  readonly sizeBytes: number | undefined
}

/** The keys of one slot on one node. */
export interface SlotKeysAt {
  readonly node: {
    readonly nodeId: string
    readonly host: string
    readonly port: number
    readonly shard: string | undefined
  }
  readonly why: 'owner' | 'importing'
  readonly count: number
  /** At most as many as asked for. */
  readonly keys: readonly SlotKey[]
  /** Why the node could not list them; undefined if it did. */
  readonly failure: Message | undefined
}

export interface SlotKeys {
  readonly slot: number
  /** The owner first, then nodes that are importing the slot. Empty if the slot has neither. */
  readonly places: readonly SlotKeysAt[]
}
