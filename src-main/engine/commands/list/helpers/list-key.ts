import type { Bytes } from '../../../../shared/bytes.ts'
import type { Keyspace } from '../../../keyspace/keyspace.ts'
import { ListValue } from '../../../keyspace/types/list-value.ts'
import { isKeyword } from '../../arguments/keyword.ts'
import { syntaxError, wrongType } from '../../reply-errors.ts'

/** The end of a list: LEFT is the head, RIGHT the tail. */
export type ListEnd = 'head' | 'tail'

/** The list under a key; undefined if the key doesn't exist. @throws ReplyError WRONGTYPE */
export function existingList(db: Keyspace, key: Bytes): ListValue | undefined {
  const value = db.get(key)
  if (value === undefined || value instanceof ListValue) return value
  throw wrongType()
}

/** Adds elements one by one at one end. Creates the list if `existing` is undefined. Returns the list. */
export function pushTo(
  db: Keyspace,
  key: Bytes,
  existing: ListValue | undefined,
  elements: readonly Bytes[],
  end: ListEnd,
): ListValue {
  const list = existing ?? new ListValue([], db.encodingLimits)
  if (existing !== undefined) db.beforeChange(key)
  list.expect(elements)
  for (const element of elements) {
    if (end === 'head') list.pushHead(element)
    else list.pushTail(element)
  }
  if (existing === undefined) db.set(key, list)
  else db.touched(key)
  db.notify('list', end === 'head' ? 'lpush' : 'rpush', key)
  return list
}

/** Removes up to `count` elements from one end and returns them, the outermost first. Deletes the key if the list is then empty. */
export function popFrom(db: Keyspace, key: Bytes, list: ListValue, count: number, end: ListEnd): Bytes[] {
  db.beforeChange(key)
  const popped: Bytes[] = []
  for (let left = Math.min(count, list.length); left > 0; left--) popped.push(popOne(list, end))
  listShrunk(db, key, list, popEvent(end))
  return popped
}

/** Removes the element at one end. The list must not be empty. */
export function popOne(list: ListValue, end: ListEnd): Bytes {
  return (end === 'head' ? list.popHead() : list.popTail())!
}

/** Call after removing elements from a list. Deletes the key if the list is empty. `event` is the name for keyspace notifications. */
export function listShrunk(db: Keyspace, key: Bytes, list: ListValue, event: string): void {
  list.shrunk()
  if (list.length > 0) db.touched(key)
  db.notify('list', event, key)
  if (list.length === 0) db.deleteAndNotify(key)
}

/** The event for a pop from this end. */
export function popEvent(end: ListEnd): string {
  return end === 'head' ? 'lpop' : 'rpop'
}

/** Reads LEFT or RIGHT. @throws ReplyError for anything else (getListPositionFromObjectOrReply) */
export function readListEnd(argument: Bytes): ListEnd {
  if (isKeyword(argument, 'left')) return 'head'
  if (isKeyword(argument, 'right')) return 'tail'
  throw syntaxError()
}
