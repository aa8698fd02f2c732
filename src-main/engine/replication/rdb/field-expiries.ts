import type { Bytes } from '../../../shared/bytes.ts'
import { HashValue } from '../../keyspace/types/hash-value.ts'
import type { Value } from '../../keyspace/value.ts'
import { corrupt } from './rdb-format-error.ts'

/**
 * The auxiliary field that follows a hash with expiring fields in a file. RDB version 10, which Redis 7.0 reads, has no
 * type for such a hash. So it is written as a plain hash, and this field, which 7.0 skips as unknown, holds the
 * expiries. A replica that skips it gets them as commands (`FullSyncs`).
 */
export const FIELD_EXPIRIES = 'slotscope-field-expiries'

export interface FieldExpiries {
  readonly dbIndex: number
  readonly key: Bytes
  readonly fields: readonly (readonly [field: Bytes, atMs: number])[]
}

/** The content of the auxiliary field for a value; undefined if it needs none. */
export function fieldExpiriesText(dbIndex: number, key: Bytes, value: Value): Bytes | undefined {
  return value instanceof HashValue && value.hasExpiringFields
    ? expiriesText(dbIndex, key, value.expiringFields())
    : undefined
}

/** Database, key, and pairs of field and Unix milliseconds, each with its length in front. A large hash has several such texts. */
export function expiriesText(dbIndex: number, key: Bytes, fields: Iterable<readonly [Bytes, number]>): Bytes {
  const words = [String(dbIndex), key]
  for (const [field, atMs] of fields) words.push(field, String(atMs))
  return words.map((word) => `${word.length}:${word}`).join('')
}

/** @throws RdbFormatError if {@link fieldExpiriesText} can't have written the text */
export function readFieldExpiries(text: Bytes): FieldExpiries {
  const words: Bytes[] = []
  for (let at = 0; at < text.length;) {
    const colon = text.indexOf(':', at)
    const length = Number(text.slice(at, colon))
    if (colon === -1 || !/^\d{1,10}$/.test(text.slice(at, colon)) || colon + 1 + length > text.length)
      throw corrupt('field expiries are cut off')
    words.push(text.slice(colon + 1, colon + 1 + length))
    at = colon + 1 + length
  }
  const [dbIndex, key, ...rest] = words
  if (key === undefined || rest.length % 2 === 1) throw corrupt('field expiries are incomplete')
  const fields = Array.from(
    { length: rest.length / 2 },
    (_, index) => [rest[index * 2]!, readTime(rest[index * 2 + 1]!)] as const,
  )
  return { dbIndex: readTime(dbIndex!), key, fields }
}

function readTime(text: Bytes): number {
  const value = Number(text)
  if (!/^\d{1,16}$/.test(text) || !Number.isSafeInteger(value))
    throw corrupt('field expiries hold a number that is none')
  return value
}
