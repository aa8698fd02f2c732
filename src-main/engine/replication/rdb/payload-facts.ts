import type { Bytes } from '../../../shared/bytes.ts'
import { HashValue } from '../../keyspace/types/hash-value.ts'
import { ByteSource } from './byte-source.ts'
import { crc64 } from './crc64.ts'
import { readLength } from './length.ts'
import { readObject } from './object-reader.ts'
import { OBJECT_TYPE as TYPE, objectTypeOf, STREAM_TYPES } from './object-type.ts'
import { RdbFormatError } from './rdb-format-error.ts'
import { skipObject } from './skip-object.ts'

/* What a DUMP payload tells without a server. */

/** In place of the name of a type that only its server knows, such as a module's. */
export const OTHER_TYPE = 'other'

const EXPIRING_HASHES: readonly number[] = [
  TYPE.hashMetadataPreGa,
  TYPE.hashListpackExPreGa,
  TYPE.hashMetadata,
  TYPE.hashListpackEx,
]
/** Their payloads begin with the number of elements. Valkey's hash with expiring fields shares its number with one of Redis's, and begins alike. */
const TYPES_OF_SINGLE_ELEMENTS: readonly number[] = [
  TYPE.set,
  TYPE.zset,
  TYPE.zset2,
  TYPE.hash,
  TYPE.hashMetadataPreGa,
  TYPE.hashMetadata,
  TYPE.array,
]
const ELEMENT_BYTES = 64
const EXPIRY_BYTES = 8
const HEAD_BYTES = 32
const TYPE_BYTES: Readonly<Record<string, readonly number[]>> = {
  string: [TYPE.string],
  list: [TYPE.list, TYPE.listZiplist, TYPE.listQuicklist, TYPE.listQuicklist2],
  set: [TYPE.set, TYPE.setIntset, TYPE.setListpack],
  zset: [TYPE.zset, TYPE.zset2, TYPE.zsetZiplist, TYPE.zsetListpack],
  hash: [TYPE.hash, TYPE.hashZipmap, TYPE.hashZiplist, TYPE.hashListpack, ...EXPIRING_HASHES],
  stream: STREAM_TYPES,
  array: [TYPE.array],
}
const TYPE_NAMES: ReadonlyMap<number, string> = new Map(
  Object.entries(TYPE_BYTES).flatMap(([name, bytes]) => bytes.map((byte) => [byte, name] as const)),
)
/** The type byte, and the number by which a module names its type. */
const MODULE_HEAD_BYTES = 10

/** After the value: the version in two bytes, and a checksum. */
export const FOOTER_BYTES = 10
const CHECKSUM_BYTES = 8

/** Whether a payload of any version ends with the checksum of what comes before. */
export function hasRightChecksum(payload: Buffer): boolean {
  const end = payload.length - CHECKSUM_BYTES
  return payload.length >= FOOTER_BYTES && payload.readBigUInt64LE(end) === crc64(payload.subarray(0, end))
}

/** The version of RDB in which a payload is written. */
export function versionOf(dump: Bytes): number {
  return dump.charCodeAt(dump.length - FOOTER_BYTES) + 256 * dump.charCodeAt(dump.length - FOOTER_BYTES + 1)
}

/** As TYPE would say it. */
export function typeOfPayload(dump: Bytes): Bytes {
  return typeOfByte(dump.charCodeAt(0))
}

export function typeOfByte(typeByte: number): Bytes {
  return TYPE_NAMES.get(typeByte) ?? OTHER_TYPE
}

/** Such a hash goes with its last field, though the key itself doesn't expire. */
export function hasExpiringFields(dump: Bytes): boolean {
  return EXPIRING_HASHES.includes(dump.charCodeAt(0))
}

/** Whether it is a hash of which all fields have expired. */
export function hasOnlyExpiredFields(dump: Bytes, nowMs: number): boolean {
  if (!hasExpiringFields(dump)) return false
  const source = new ByteSource(Buffer.from(dump, 'latin1'))
  try {
    const hash = readObject(source, objectTypeOf(source.byte(), versionOf(dump)))
    return (
      hash instanceof HashValue && [...hash.expiringFields()].filter(([, atMs]) => atMs <= nowMs).length === hash.size
    )
  } catch (error) {
    // Whether it can be loaded is for the target to say.
    if (error instanceof RdbFormatError) return false
    throw error
  }
}

/** A server that loads one payload of a format loads them all. */
export function formatOf(dump: Bytes): string {
  return `${versionOf(dump)} ${dump.slice(0, isModulePayload(dump) ? MODULE_HEAD_BYTES : 1)}`
}

/** About the least memory that the value takes. Payloads are compressed, so their own size may be far less. */
export function leastMemoryBytes(dump: Bytes): number {
  const source = new ByteSource(Buffer.from(dump, 'latin1'))
  try {
    return Math.max(dump.length, skipObject(source, objectTypeOf(source.byte(), versionOf(dump))).textBytes)
  } catch (error) {
    // A newer server's type. Whether it can be loaded is for the target to say.
    if (error instanceof RdbFormatError) return dump.length
    throw error
  }
}

/** About what MEMORY USAGE would say of a large value: most of that is what a server keeps for each element. */
export function usualMemoryBytes(dump: Bytes): number {
  const type = dump.charCodeAt(0)
  if (!TYPES_OF_SINGLE_ELEMENTS.includes(type)) return leastMemoryBytes(dump)
  const head = new ByteSource(
    Buffer.from(dump.slice(type === TYPE.hashMetadata ? 1 + EXPIRY_BYTES : 1, HEAD_BYTES), 'latin1'),
  )
  return leastMemoryBytes(dump) + readLength(head) * ELEMENT_BYTES
}

export function isModulePayload(dump: Bytes): boolean {
  return dump.charCodeAt(0) === TYPE.module2
}
