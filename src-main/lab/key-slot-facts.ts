import type { Bytes } from '../shared/bytes.ts'
import { textFromBytes } from '../shared/text.ts'
import { crc16, hashTagRange, keySlot } from '../shared/key-slot.ts'

/** How a key gets its slot. */
export interface KeySlotFacts {
  readonly key: Bytes
  /** CRC16 of what was hashed, before mod 16384. */
  readonly crc16: number
  readonly slot: number
  /** The hash tag and its byte offsets in the key; undefined if the whole key is hashed. */
  readonly tag: { readonly start: number; readonly end: number; readonly text: string } | undefined
}

export function keySlotFacts(key: Bytes): KeySlotFacts {
  const range = hashTagRange(key)
  const tag = range && { ...range, text: textFromBytes(key.slice(range.start, range.end)) }
  return { key, crc16: range ? crc16(key, range.start, range.end) : crc16(key), slot: keySlot(key), tag }
}
