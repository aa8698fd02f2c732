import { databaseSizesIn } from '../../../../client/replies/info.ts'
import { fieldsOf } from '../../../../metrics/tables/survey.ts'
import type { Room } from '../../../../trib/preflight/room.ts'
import { numberAt } from '../../../fields.ts'
import type { Fields, ServerSnapshot } from '../../../snapshot.ts'

/** The clients of a node, or its memory, are near their limit from this share on. */
export const NEARLY_FULL_SHARE = 0.9
const GROWTH_FACTOR = 1.5

/** A number within a field such as `errorstat_OOM:count=3`. Servers leave out the fields that would be 0. */
export function countIn(info: Fields | undefined, field: string, part: string): number {
  return numberAt(fieldsOf(info?.get(field) ?? '', ','), part) ?? 0
}

/** Whether the server has replied with this error between the two samples. */
export function isReplyingWith({ info, earlier }: ServerSnapshot, error: string): boolean {
  const field = `errorstat_${error}`
  return earlier?.info !== undefined && countIn(info, field, 'count') > countIn(earlier.info, field, 'count')
}

/** Of all databases. An empty keyspace has no fields, so it counts as known if the section before it is there. */
export function keyspaceCount(
  info: Fields | undefined,
  part: 'keys' | 'expires' | 'subexpiry' | 'keys_with_volatile_items',
): number | undefined {
  const databases = info === undefined ? [] : databaseSizesIn(info)
  if (databases.length === 0 && !info?.has('cluster_enabled')) return undefined
  return databases.reduce((sum, { db }) => sum + countIn(info, `db${db}`, part), 0)
}

/** The `maxmemory` that remedies give a full node. */
export function raisedLimitBytes(room: Room): number {
  const usedBytes = usedBytesOf(room)
  // Large writes are refused well below the limit.
  return (usedBytes < room.limitBytes * NEARLY_FULL_SHARE ? room.limitBytes : usedBytes) * GROWTH_FACTOR
}

/** What counts against `maxmemory`. */
export function usedBytesOf({ limitBytes, freeBytes, excessBytes }: Room): number {
  return limitBytes - freeBytes + excessBytes
}
