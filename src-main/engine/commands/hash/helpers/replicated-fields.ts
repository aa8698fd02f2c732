import type { Bytes } from '../../../../shared/bytes.ts'
import type { HashValue } from '../../../keyspace/types/hash-value.ts'
import { fieldExpiryCommands } from '../../../replication/field-expiry-commands.ts'

/**
 * The commands that tell replicas about fields that were set: an HSET, which clears their expiry, and then the expiry of those that have one.
 * Replicas whose version doesn't know expiring fields at least get the values.
 */
export function replicatedFields(key: Bytes, hash: HashValue, pairs: readonly Bytes[]): (readonly Bytes[])[] {
  const fields = pairs.filter((_, at) => at % 2 === 0)
  return [['HSET', key, ...pairs], ...fieldExpiryCommands(key, hash, fields)]
}
