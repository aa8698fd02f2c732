/** The tables of a report on RDB files. */
export const RDB_TABLES = [
  'types',
  'prefixes',
  'expiries',
  'databases',
  'shards',
  'slots',
  'biggest',
  'hottest',
] as const

export const MAX_PLANNED_SHARDS = 1000

type Amount = Readonly<Record<'keyCount' | 'sizeBytes', number>>

/** What belongs to none of these groups. */
export function restOf(total: Amount, groups: readonly Amount[]): Amount {
  return groups.reduce(
    (rest, { keyCount, sizeBytes }) => ({ keyCount: rest.keyCount - keyCount, sizeBytes: rest.sizeBytes - sizeBytes }),
    { keyCount: total.keyCount, sizeBytes: total.sizeBytes },
  )
}
