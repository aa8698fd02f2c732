import type { JobEnd } from '../../shared/job-status.ts'
import type { Message } from '../../shared/message.ts'
import type { NodeLabel, ScanLoad } from '../../topology/connections/connections-data.ts'

/** Which keys are meant. A key must meet all that is given. */
export interface KeyFilter {
  /** As SCAN's MATCH takes it, written as `exactText` writes. Empty for all keys. */
  readonly pattern: string
  /** As TYPE answers. */
  readonly type?: string | undefined
  /** `never`: keys that don't expire. `some`: keys that do. A number: keys that expire within that many seconds. */
  readonly expiry?: 'never' | 'some' | number | undefined
  /** The first and the last slot. */
  readonly slots?: readonly [number, number] | undefined
}

/** How far the scan of one shard is. */
export interface ShardProgress {
  /** The primary that is scanned now, or was scanned last. */
  readonly node: NodeLabel
  /** `waiting`: its primary has failed, and the scan waits for it or for a replica to take over. */
  readonly state: 'scanning' | 'waiting' | JobEnd
  /** From 0 to 1. It is an estimate, since SCAN doesn't count the keys that don't match. */
  readonly doneShare: number
  /** All keys that the node had when its scan began; undefined if it didn't say. */
  readonly keyCount: number | undefined
  /** Keys that matched, since its scan last began. */
  readonly foundCount: number
  /** How often the scan began anew, because a cursor is worth nothing on another server or after a restart. */
  readonly restartCount: number
  /** The last thing that went wrong, also if the scan got over it. */
  readonly failure: Message | undefined
  readonly load: ScanLoad
}

export interface WalkProgress {
  readonly shards: readonly ShardProgress[]
  /** Slots moved during the scan, so a key may have gone from where the scan had not been to where it had. */
  readonly haveSlotsMoved: boolean
  /** Slots that have no primary, so that nobody could be asked for their keys. */
  readonly unservedSlotCount: number
  /** Keys that were left out because the filter needs their type or expiry, and this user may not touch them. */
  readonly forbiddenCount: number
  /** Every key that was there all the time has been seen. */
  readonly isComplete: boolean
  /** The share of each node's time that scans may take. */
  readonly mostBusyShare: number
}
