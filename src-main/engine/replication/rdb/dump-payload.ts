import type { Bytes } from '../../../shared/bytes.ts'
import { DEFAULT_ENCODING_LIMITS, type EncodingLimits } from '../../keyspace/encoding-limits.ts'
import { HashValue } from '../../keyspace/types/hash-value.ts'
import type { Value } from '../../keyspace/value.ts'
import { ByteSink } from './byte-sink.ts'
import { ByteSource } from './byte-source.ts'
import { crc64 } from './crc64.ts'
import { EXPIRING_HASH_RDB_VERSION, writeExpiringHash } from './expiring-hash.ts'
import { readObject } from './object-reader.ts'
import { isReadableVersion, OBJECT_TYPE, objectTypeOf, RDB_VERSION } from './object-type.ts'
import { writeObject } from './object-writer.ts'
import { FOOTER_BYTES, hasRightChecksum } from './payload-facts.ts'
import { corrupt } from './rdb-format-error.ts'

/** A value as DUMP returns it: type, value, RDB version (2 bytes), CRC-64 of everything before it (createDumpPayload). */
export function encodeDumpPayload(value: Value, { keepsFieldExpiries = true } = {}): Buffer {
  const sink = new ByteSink(typeof value === 'string' ? value.length + 32 : 1024)
  sink.uint16LE(writePayload(sink, value, keepsFieldExpiries))
  sink.raw(checksum(sink.view()))
  return sink.take()
}

/**
 * Writes type and value, and returns the RDB version that they need. A hash with expiring fields is written as in 7.4.
 * A 7.0 peer then refuses the payload instead of keeping those fields forever.
 */
function writePayload(sink: ByteSink, value: Value, keepsFieldExpiries: boolean): number {
  if (keepsFieldExpiries && value instanceof HashValue && value.hasExpiringFields) {
    sink.byte(OBJECT_TYPE.hashMetadata)
    writeExpiringHash(sink, value)
    return EXPIRING_HASH_RDB_VERSION
  }
  writeObject(sink, value, (type) => sink.byte(type))
  return RDB_VERSION
}

/**
 * Whether a payload has a readable version and the right checksum, so that RESTORE may decode it (verifyDumpPayload).
 * With `trustsChecksum` the checksum is not compared.
 */
export function isIntactDumpPayload(payload: Buffer, { trustsChecksum = false } = {}): boolean {
  if (payload.length < FOOTER_BYTES) return false
  const footer = payload.length - FOOTER_BYTES
  if (!isReadableVersion(payload.readUInt16LE(footer))) return false
  return trustsChecksum || hasRightChecksum(payload)
}

/**
 * Decodes an intact payload.
 * @throws RdbFormatError if it holds no valid value, or more than one
 */
export function decodeDumpPayload(payload: Buffer, limits: Readonly<EncodingLimits> = DEFAULT_ENCODING_LIMITS): Value {
  const footer = payload.length - FOOTER_BYTES
  const source = new ByteSource(payload.subarray(0, footer))
  const value = readObject(source, objectTypeOf(source.byte(), payload.readUInt16LE(footer)), limits)
  if (source.remaining > 0) throw corrupt('payload goes on after its value')
  return value
}

/** Like {@link encodeDumpPayload}, but as a byte string for a reply or a request. */
export function dumpPayloadBytes(value: Value): Bytes {
  return encodeDumpPayload(value).latin1Slice()
}

function checksum(bytes: Buffer): Buffer {
  const sum = Buffer.alloc(8)
  sum.writeBigUInt64LE(crc64(bytes))
  return sum
}
