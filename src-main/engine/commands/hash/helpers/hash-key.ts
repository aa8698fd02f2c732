import type { Bytes } from '../../../../shared/bytes.ts'
import type { Keyspace } from '../../../keyspace/keyspace.ts'
import { HashValue, type ReadableHash } from '../../../keyspace/types/hash-value.ts'
import { wrongType } from '../../reply-errors.ts'

/** The hash under a key, for reading; undefined if the key doesn't exist. @throws ReplyError WRONGTYPE */
export function existingHash(db: Keyspace, key: Bytes): ReadableHash | undefined {
  const hash = storedHash(db, key)
  return hash?.hasExpiringFields === true ? db.fields.liveHash(key, hash) : hash
}

/** The same for a command that may change the hash. */
export function hashToChange(db: Keyspace, key: Bytes): HashValue | undefined {
  const hash = storedHash(db, key)
  return hash?.hasExpiringFields === true ? db.fields.hashToChange(key, hash) : hash
}

function storedHash(db: Keyspace, key: Bytes): HashValue | undefined {
  const value = db.get(key)
  if (value === undefined || value instanceof HashValue) return value
  throw wrongType()
}

/**
 * Sets fields, given as field, value, field, value… from argument `start` on. Creates the hash if `existing` is undefined.
 * `event` is the name for keyspace notifications. With any other event than `hset`, the fields keep their expiry, because they are incremented.
 * @returns how many fields are new
 */
export function setFields(
  db: Keyspace,
  key: Bytes,
  existing: HashValue | undefined,
  args: readonly Bytes[],
  start: number,
  event = 'hset',
): number {
  const hash = existing ?? new HashValue([], db.encodingLimits)
  if (existing !== undefined) db.beforeChange(key)
  let added = 0
  for (let at = start; at < args.length; at += 2) if (hash.set(args[at]!, args[at + 1]!, event !== 'hset')) added++
  if (existing === undefined) db.set(key, hash)
  else db.touched(key)
  db.notify('hash', event, key)
  return added
}

/** Call after removing fields from a hash. Deletes the key if the hash is empty. */
export function hashShrunk(db: Keyspace, key: Bytes, hash: HashValue, event: string): void {
  if (hash.size > 0) db.touched(key)
  db.notify('hash', event, key)
  if (hash.size === 0) db.deleteAndNotify(key)
}
