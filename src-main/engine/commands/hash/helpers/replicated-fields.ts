import type { Bytes } from '../../../../shared/bytes.ts'
import type { HashValue } from '../../../keyspace/types/hash-value.ts'

/**
 * The commands that tell replicas about fields that were set: an HSET, which clears their expiry, and then the expiry of those that have one.
 * Replicas whose version doesn't know expiring fields at least get the values.
 */
export function replicatedFields(key: Bytes, hash: HashValue, pairs: readonly Bytes[]): (readonly Bytes[])[] {
  const commands: (readonly Bytes[])[] = [['HSET', key, ...pairs]]
  const byTime = new Map<number, Set<Bytes>>()
  for (let at = 0; at < pairs.length; at += 2) {
    const atMs = hash.expiresAtMs(pairs[at]!)
    if (atMs === undefined) continue
    const fields = byTime.get(atMs) ?? new Set()
    byTime.set(atMs, fields.add(pairs[at]!))
  }
  for (const [atMs, fields] of byTime)
    commands.push(['HPEXPIREAT', key, String(atMs), 'FIELDS', String(fields.size), ...fields])
  return commands
}
