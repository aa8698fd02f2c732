import type { Bytes } from '../../../shared/bytes.ts'
import type { EncodingLimits } from '../../keyspace/encoding-limits.ts'
import { HashValue, LATEST_FIELD_EXPIRY_MS } from '../../keyspace/types/hash-value.ts'
import type { ByteSink } from './byte-sink.ts'
import type { ByteSource } from './byte-source.ts'
import { readLength, writeLength } from './length.ts'
import { decodeListpack } from './listpack.ts'
import { corrupt, RdbFormatError } from './rdb-format-error.ts'
import { readBlob, readString, writeString } from './string-encoding.ts'
import { least } from '../../../shared/extremes.ts'

/** The first RDB version with hashes that have expiring fields (Redis 7.4). */
export const EXPIRING_HASH_RDB_VERSION = 12

/** The expiry of a field must be below this. Anything else means that the data is damaged. */
const LATEST_MS = 2 ** 48

const TWICE = 'a hash has a field twice'
const IMPOSSIBLE = 'a field runs out at no possible time'

/**
 * Writes a hash in the format of 7.4's type HASH_METADATA: the earliest expiry, the count, then the fields. Before each
 * field comes the time from the earliest expiry to its own, plus one, or 0 if it never expires.
 */
export function writeExpiringHash(sink: ByteSink, hash: HashValue): void {
  const earliestMs = least(Array.from(hash.expiringFields(), ([, atMs]) => atMs))
  sink.int64LE(BigInt(earliestMs))
  writeLength(sink, hash.size)
  for (const [field, value] of hash.fields) {
    const atMs = hash.expiresAtMs(field)
    writeLength(sink, atMs === undefined ? 0 : atMs - earliestMs + 1)
    writeString(sink, field)
    writeString(sink, value)
  }
}

/** Reads what {@link writeExpiringHash} writes. @throws RdbFormatError */
export function readExpiringHash(source: ByteSource, limits: Readonly<EncodingLimits>): HashValue {
  const earliestMs = readEarliest(source)
  const hash = new HashValue([], limits)
  for (let left = readLength(source); left > 0; left--)
    if (!readLaterField(source, hash, earliestMs)) throw corrupt(TWICE)
  return nonEmpty(hash)
}

export function readLaterField(source: ByteSource, hash: HashValue, earliestMs: number): boolean {
  const later = readLength(source)
  return put(hash, readString(source), readString(source), later === 0 ? 0 : earliestMs + later - 1)
}

/** Reads a hash in the format of Valkey 9.0: field, value and expiry, -1 for never. @throws RdbFormatError */
export function readValkeyHash(source: ByteSource, limits: Readonly<EncodingLimits>): HashValue {
  const hash = new HashValue([], limits)
  for (let left = readLength(source); left > 0; left--) if (!readTimedField(source, hash)) throw corrupt(TWICE)
  return nonEmpty(hash)
}

/** Reads one field with its expiry. Valkey allows later expiries than we do; they are lowered to our latest. */
export function readTimedField(source: ByteSource, hash: HashValue): boolean {
  const field = readString(source)
  const value = readString(source)
  const atMs = Number(source.int64LE())
  if (atMs < -1) throw corrupt(IMPOSSIBLE)
  // For `put`, 0 means never, so a field that expired at time 0 gets 1.
  return put(hash, field, value, atMs === -1 ? 0 : Math.min(Math.max(atMs, 1), LATEST_FIELD_EXPIRY_MS))
}

/** Reads a small hash, HASH_LISTPACK_EX: the earliest expiry, then a listpack of field, value and expiry (0: never). @throws RdbFormatError */
export function readExpiringListpack(source: ByteSource, limits: Readonly<EncodingLimits>): HashValue {
  readEarliest(source)
  const texts = decodeListpack(readBlob(source))
  if (texts.length % 3 !== 0) throw corrupt('a hash with expiring fields is incomplete')
  const hash = new HashValue([], limits)
  for (let at = 0; at < texts.length; at += 3)
    if (!put(hash, texts[at]!, texts[at + 1]!, Number(texts[at + 2]))) throw corrupt(TWICE)
  return nonEmpty(hash)
}

/** Returns false if the hash already has the field. */
function put(hash: HashValue, field: Bytes, value: Bytes, atMs: number): boolean {
  if (!(atMs >= 0 && atMs < LATEST_MS)) throw corrupt(IMPOSSIBLE)
  if (!hash.set(field, value)) return false
  if (atMs > 0) hash.setExpiry(field, atMs)
  return true
}

export function readEarliest(source: ByteSource): number {
  const atMs = Number(source.int64LE())
  if (!(atMs >= 0 && atMs < LATEST_MS)) throw corrupt(IMPOSSIBLE)
  return atMs
}

function nonEmpty(hash: HashValue): HashValue {
  if (hash.size === 0) throw new RdbFormatError('empty', 'a hash with expiring fields is empty')
  return hash
}
