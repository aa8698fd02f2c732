import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'

interface Named {
  readonly name: string
  /** Undefined if the user has named none. */
  readonly db: number | undefined
}

export interface LiveSide extends Named {
  readonly cluster: ClusterConnections
}

export interface StoredBatch {
  readonly database: number
  readonly keys: readonly {
    readonly key: Bytes
    readonly dump: Bytes
    /** 0 for no expiry. */
    readonly ttlMs: number
    /** In Unix milliseconds. Older backups lack it. */
    readonly endsAtMs?: number | undefined
  }[]
}

export interface StoredKeys {
  readonly keyCount: number | undefined
  readonly libraries: ReadonlyMap<Bytes, Bytes>
  readonly gaps: readonly Message[]
  readonly remarks: readonly Message[]
  /** @throws AppError */
  batches(): AsyncIterable<StoredBatch>
}

/** A backup or RDB files. */
export interface StoredSide extends Named {
  /** @throws AppError; the signal's reason */
  open(signal: AbortSignal): Promise<StoredKeys>
}

export type Side = LiveSide | StoredSide

/** Of the source and of the target. */
export type Pair<T> = readonly [source: T, target: T]

export function isLive(side: Side): side is LiveSide {
  return 'cluster' in side
}
