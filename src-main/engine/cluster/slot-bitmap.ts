import { type Bytes, plain } from '../../shared/bytes.ts'
import { SLOT_BITMAP_SIZE_BYTES } from '../bus/layout.ts'

const BLOCK_SIZE_BYTES = 128

/** The bitmap of a node without slots. */
export const NO_SLOTS: Bytes = plain('\0'.repeat(SLOT_BITMAP_SIZE_BYTES))

/**
 * A wire bitmap without the empty bytes at its start and end. Every node keeps one for every other node. In a cluster
 * of a thousand nodes with a few neighbouring slots each, one takes a few bytes instead of 2048.
 */
export interface SlotSpan {
  /** How many bytes are left out at the start. */
  readonly at: number
  readonly bytes: Bytes
}

export const EMPTY_SPAN: SlotSpan = { at: 0, bytes: '' }

/** Whether a wire bitmap has the bit of `slot`: least significant bit first (cluster.c, bitmapTestBit). */
export function hasSlot(bitmap: Bytes, slot: number): boolean {
  return (bitmap.charCodeAt(slot >> 3) & (1 << (slot & 7))) !== 0
}

/** The start and the end of a part of a wire bitmap outside of which it is empty. In a large cluster that is a small part. */
export function usedBytes(bitmap: Bytes): [fromAt: number, endAt: number] {
  let fromAt = 0
  let endAt = SLOT_BITMAP_SIZE_BYTES
  while (fromAt < endAt && isEmpty(bitmap.slice(fromAt, fromAt + BLOCK_SIZE_BYTES))) fromAt += BLOCK_SIZE_BYTES
  while (fromAt < endAt && isEmpty(bitmap.slice(endAt - BLOCK_SIZE_BYTES, endAt))) endAt -= BLOCK_SIZE_BYTES
  return [fromAt, endAt]
}

/** The first slot of a wire bitmap for which `test` returns true, in slot order. */
export function findSlot(bitmap: Bytes, test: (slot: number) => boolean): number | undefined {
  const [fromAt, endAt] = usedBytes(bitmap)
  for (let at = fromAt; at < endAt; at++) {
    const byte = bitmap.charCodeAt(at)
    for (let bit = 0; byte >> bit !== 0; bit++) if ((byte >> bit) & 1 && test(at * 8 + bit)) return at * 8 + bit
  }
  return undefined
}

/** The span of the slots for which `has` returns true. They must all lie between `lowest` and `highest`. */
export function slotSpan(has: (slot: number) => boolean, lowest: number, highest: number): SlotSpan {
  let first = lowest
  let last = highest
  while (first <= last && !has(first)) first++
  while (last > first && !has(last)) last--
  if (first > last) return EMPTY_SPAN
  const [at, endAt] = [first >> 3, (last >> 3) + 1]
  const parts: string[] = []
  for (let byteAt = at; byteAt < endAt; byteAt++) parts.push(String.fromCharCode(bitmapByte(has, byteAt * 8)))
  return { at, bytes: parts.join('') }
}

/** The whole wire bitmap that a span stands for. */
export function bitmapOf(span: SlotSpan): Bytes {
  return NO_SLOTS.slice(0, span.at) + span.bytes + NO_SLOTS.slice(span.at + span.bytes.length)
}

/** Whether `bitmap` and `span` hold the same slots. */
export function isBitmapOf(bitmap: Bytes, span: SlotSpan): boolean {
  const endAt = span.at + span.bytes.length
  return (
    bitmap.slice(span.at, endAt) === span.bytes && isEmpty(bitmap.slice(0, span.at)) && isEmpty(bitmap.slice(endAt))
  )
}

/** `===` compares memory in blocks, where `startsWith` takes one character after the other. */
function isEmpty(part: Bytes): boolean {
  return part === NO_SLOTS.slice(0, part.length)
}

function bitmapByte(has: (slot: number) => boolean, first: number): number {
  let byte = 0
  for (let bit = 0; bit < 8; bit++) if (has(first + bit)) byte |= 1 << bit
  return byte
}
