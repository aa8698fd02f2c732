import type { Bytes } from '../../shared/bytes.ts'
import type { HashValue } from '../keyspace/types/hash-value.ts'

/** The commands that give these fields of a hash the expiries that they have here: one for each time. */
export function fieldExpiryCommands(key: Bytes, hash: HashValue, fields: Iterable<Bytes>): (readonly Bytes[])[] {
  const byTime = new Map<number, Set<Bytes>>()
  for (const field of fields) {
    const atMs = hash.expiresAtMs(field)
    if (atMs !== undefined) byTime.set(atMs, (byTime.get(atMs) ?? new Set<Bytes>()).add(field))
  }
  return [...byTime].map(([atMs, named]) => ['HPEXPIREAT', key, String(atMs), 'FIELDS', String(named.size), ...named])
}
