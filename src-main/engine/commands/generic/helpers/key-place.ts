import type { Bytes } from '../../../../shared/bytes.ts'
import type { Keyspace } from '../../../keyspace/keyspace.ts'

export interface KeyPlace {
  readonly db: Keyspace
  readonly key: Bytes
}

/** Gives an existing key another name or database. Its expiry goes along, and how often it was used; what is at the new place is replaced. */
export function moveKey(from: KeyPlace, to: KeyPlace): void {
  const value = from.db.peek(from.key)!
  const form = from.db.formOf(from.key)
  const expiresAtMs = from.db.expiresAtMs(from.key)
  const frequency = from.db.uses.frequency(from.key)
  from.db.delete(from.key)
  // Delete the old value first, so that the key counts as new.
  to.db.delete(to.key)
  to.db.setFormed(to.key, value, form)
  if (expiresAtMs !== undefined) to.db.setExpiry(to.key, expiresAtMs)
  to.db.uses.setPast(to.key, { frequency })
}
