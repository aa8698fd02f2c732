import { createHash } from 'node:crypto'
import type { Bytes } from '../../shared/bytes.ts'
import type { KeyCopy } from './restore-request.ts'
import { put, putPart } from './wire-bytes.ts'

/** Strings, or where each begins and ends in a buffer. */
export type Strings = readonly Bytes[] | { readonly raw: Buffer; readonly bounds: Uint32Array }

/** How MessagePack begins an array or a string: with the length in the same byte, or in 8, 16 or 32 more bits. */
const [FIX_ARRAY, ARRAY_16, ARRAY_32] = [0x90, 0xdc, 0xdd]
const [FIX_STRING, STRING_8, STRING_16, STRING_32] = [0xa0, 0xd9, 0xda, 0xdb]
const MAX_HEAD_BYTES = 5

/**
 * Stands for all keys of a slot with their values and expiry times. `HAND_OVER_SAME_SCRIPT` computes the same from what the source has.
 * The lists are written as MessagePack, which a script does in one pass: Lua's own way to join strings copies and hashes them many times.
 */
export function fingerprint(keys: Strings, values: Strings, ends: Strings): Bytes {
  return createHash('sha1')
    .update(Buffer.of(FIX_ARRAY + 3))
    .update(packed(keys))
    .update(packed(values))
    .update(packed(ends))
    .digest('hex')
}

/** @param withEnds whether the keys' expiry times are included */
export function fingerprintOf(copies: ReadonlyMap<Bytes, KeyCopy>, withEnds: boolean): Bytes {
  const all = [...copies.values()]
  return fingerprint(
    [...copies.keys()],
    all.map(({ bytes }) => bytes),
    withEnds ? all.map(({ endsAtMs }) => String(endsAtMs)) : [],
  )
}

function packed(strings: Strings): Buffer {
  if ('raw' in strings) return packedParts(strings.raw, strings.bounds)
  const out = Buffer.allocUnsafe(strings.reduce((sum, { length }) => sum + MAX_HEAD_BYTES + length, MAX_HEAD_BYTES))
  let at = arrayHead(out, strings.length)
  for (const bytes of strings) at = put(out, stringHead(out, at, bytes.length), bytes)
  return out.subarray(0, at)
}

function packedParts(raw: Buffer, bounds: Uint32Array): Buffer {
  // `raw` is RESP, whose heads are longer than these.
  const out = Buffer.allocUnsafe(raw.length)
  let at = arrayHead(out, bounds.length / 2)
  for (let i = 0; i < bounds.length; i += 2)
    at = putPart(out, stringHead(out, at, bounds[i + 1]! - bounds[i]!), raw, bounds[i]!, bounds[i + 1]!)
  return out.subarray(0, at)
}

function arrayHead(out: Buffer, count: number): number {
  if (count < 16) return out.writeUInt8(FIX_ARRAY + count)
  return count <= 0xffff
    ? out.writeUInt16BE(count, out.writeUInt8(ARRAY_16))
    : out.writeUInt32BE(count, out.writeUInt8(ARRAY_32))
}

function stringHead(out: Buffer, at: number, length: number): number {
  if (length < 32) return out.writeUInt8(FIX_STRING + length, at)
  if (length <= 0xff) return out.writeUInt8(length, out.writeUInt8(STRING_8, at))
  return length <= 0xffff
    ? out.writeUInt16BE(length, out.writeUInt8(STRING_16, at))
    : out.writeUInt32BE(length, out.writeUInt8(STRING_32, at))
}
