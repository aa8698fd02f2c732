import type { Bytes } from '../../../../shared/bytes.ts'
import type { Keyspace } from '../../../keyspace/keyspace.ts'
import { SortedSetValue } from '../../../keyspace/types/sorted-set-value.ts'
import type { IndexRange } from '../../arguments/index-range.ts'
import type { EntryRange } from '../../arguments/range-bound.ts'
import { wrongType } from '../../reply-errors.ts'

/** The sorted set under a key; undefined if the key doesn't exist. @throws ReplyError WRONGTYPE */
export function existingSortedSet(db: Keyspace, key: Bytes): SortedSetValue | undefined {
  const value = db.get(key)
  if (value === undefined || value instanceof SortedSetValue) return value
  throw wrongType()
}

/** Call after removing members from a sorted set. Deletes the key if the set is empty. `event` is the name for keyspace notifications. */
export function sortedSetShrunk(db: Keyspace, key: Bytes, set: SortedSetValue, event: string): void {
  if (set.size > 0) db.touched(key)
  db.notify('sortedset', event, key)
  if (set.size === 0) db.deleteAndNotify(key)
}

/** Stores a result under a key, replacing any old value. An empty result deletes the key. Returns the size. */
export function storeSortedSet(db: Keyspace, key: Bytes, result: SortedSetValue, event: string): number {
  if (result.size === 0) db.deleteAndNotify(key)
  else {
    db.set(key, result)
    db.notify('sortedset', event, key)
  }
  return result.size
}

/** The ranks of the entries in a range; undefined if there are none. */
export function ranksWithin(set: SortedSetValue, range: EntryRange): IndexRange | undefined {
  const start = set.countWhile(range.isBefore)
  const stop = set.countWhile(range.isNotPast) - 1
  return start > stop ? undefined : { start, stop }
}
