import type { Bytes } from '../../shared/bytes.ts'
import { beginString, endString, headOf, put } from './wire-bytes.ts'

/** What a key is restored from: the value itself for a string, the DUMP payload for anything else. */
export interface KeyCopy {
  readonly kind: 'text' | 'dump'
  readonly bytes: Bytes
  /** Expiry time in Unix milliseconds by the source's clock; -1 for none. */
  readonly endsAtMs: number
  /** The same by the target's clock; 0 for none, as RESTORE has it. */
  readonly endsThereAtMs: number
}

/** The most that a command adds to its key and value. */
const FRAME_BYTES = 128

/** The RESTORE-ASKING commands for all copies, as they go over the wire. Reading a string with MGET and framing it here saves the source a DUMP. */
export function restoreRequest(copies: ReadonlyMap<Bytes, KeyCopy>): Buffer {
  let size = 0
  for (const [key, { bytes }] of copies) size += key.length + bytes.length + FRAME_BYTES
  const out = Buffer.allocUnsafe(size)
  let at = 0
  for (const [key, { kind, bytes, endsThereAtMs }] of copies) {
    const end = String(endsThereAtMs)
    at = put(out, at, endsThereAtMs === 0 ? '*4\r\n$14\r\nRESTORE-ASKING\r\n' : '*5\r\n$14\r\nRESTORE-ASKING\r\n')
    at = put(out, put(out, at, headOf(key.length)), key)
    at = put(out, at, `\r\n${headOf(end.length)}${end}\r\n`)
    at =
      kind === 'dump'
        ? put(out, put(out, at, headOf(bytes.length)), bytes)
        : endString(out, put(out, beginString(out, at, bytes.length), bytes), bytes.length)
    at = put(out, at, endsThereAtMs === 0 ? '\r\n' : '\r\n$6\r\nABSTTL\r\n')
  }
  return out.subarray(0, at)
}
