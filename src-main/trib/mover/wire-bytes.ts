import type { Bytes } from '../../shared/bytes.ts'
import { Crc64 } from '../../engine/replication/rdb/crc64.ts'

/* Writes very many short byte strings into one buffer. Joining them as strings and encoding the result would cost twice as much. */

/** Below this a loop is faster than a call into the runtime. */
const SHORT_BYTES = 48

/** @returns where the written bytes end */
export function put(out: Buffer, start: number, bytes: Bytes): number {
  const { length } = bytes
  if (length > SHORT_BYTES) return start + out.latin1Write(bytes, start)
  for (let i = 0; i < length; i++) out[start + i] = bytes.charCodeAt(i)
  return start + length
}

/** The same for a part of another buffer. */
export function putPart(out: Buffer, start: number, from: Buffer, first: number, end: number): number {
  const length = end - first
  if (length > SHORT_BYTES) return start + from.copy(out, start, first, end)
  for (let i = 0; i < length; i++) out[start + i] = from[first + i]!
  return start + length
}

/** RDB stores the length of a string in one, two or five bytes (rdbSaveLen). */
const SIX_BITS = 1 << 6
const FOURTEEN_BITS = 1 << 14
const LENGTH_14_BITS = 0x40
const LENGTH_32_BITS = 0x80

const heads: Bytes[] = []
/** How a bulk string begins. Kept for short lengths, because the same few come again and again. */
export function headOf(length: number): Bytes {
  return length < FOURTEEN_BITS ? (heads[length] ??= `$${length}\r\n`) : `$${length}\r\n`
}

/** RDB's type number for a string. Version 6 of the format (Redis 2.6) can be read by all later servers. */
const STRING_TYPE = 0
const RDB_VERSION = 6
const VERSION_BYTES = 2
const CHECKSUM_BYTES = 8

/** Bytes for the type and length, which precede a string in a DUMP payload (createDumpPayload). */
function prefixBytes(length: number): number {
  return length < SIX_BITS ? 2 : length < FOURTEEN_BITS ? 3 : 6
}

/**
 * Begins a bulk string that holds the DUMP payload of a string, up to the string's value.
 * @returns where the value goes
 */
export function beginString(out: Buffer, start: number, length: number): number {
  const prefix = prefixBytes(length)
  let at = put(out, start, headOf(prefix + length + VERSION_BYTES + CHECKSUM_BYTES))
  out[at++] = STRING_TYPE
  if (prefix === 2) out[at++] = length
  else if (prefix === 3) at = out.writeUInt16BE((LENGTH_14_BITS << 8) | length, at)
  else at = out.writeUInt32BE(length, out.writeUInt8(LENGTH_32_BITS, at))
  return at
}

/**
 * Writes the rest of the payload.
 * @param valueEnd where the value ends
 * @param length how many bytes the value has
 */
export function endString(out: Buffer, valueEnd: number, length: number): number {
  let at = valueEnd
  out[at++] = RDB_VERSION
  out[at++] = 0
  return new Crc64().update(out, valueEnd - length - prefixBytes(length), at).writeTo(out, at)
}
