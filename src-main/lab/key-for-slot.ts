import { crc16, hashTagRange, SLOT_COUNT } from '../shared/key-slot.ts'
import { bytesFromText } from '../shared/text.ts'
import type { NamesForSlot } from './lab-data.ts'
import { keyFromTyped, typedFromKey } from '../shared/quoting/typed-key.ts'

const DIGITS = '0123456789abcdefghijklmnopqrstuvwxyz'
/** On average one name in 16384 hits the slot. Some slots take a few times that. */
const MAX_TRIES = 4_000_000

/** Finds `count` keys for a slot that begin with `prefix`, and as many short hash tags. `prefix` may be in quotes. */
export function namesForSlot(slot: number, prefix: string, count: number): NamesForSlot {
  return { slot, keys: [...search(slot, prefix, count)], tags: [...search(slot, '', count)] }
}

function* search(slot: number, prefix: string, count: number): Generator<string> {
  const bytes = keyFromTyped(prefix)
  const isQuoted = bytes !== bytesFromText(prefix)
  // If the prefix has a complete hash tag, nothing after it is hashed, so no ending could change the slot.
  if (hashTagRange(bytes) !== undefined) return
  // An open brace does no harm: it starts a tag only if a closing one follows, and the names have none.
  let found = 0
  for (let number = 0; number < MAX_TRIES && found < count; number++) {
    const word = inBase36(number)
    if (crc16(bytes + word) % SLOT_COUNT !== slot) continue
    found++
    yield isQuoted ? typedFromKey(bytes + word) : prefix + word
  }
}

function inBase36(number: number): string {
  let text = ''
  for (let rest = number; text === '' || rest > 0; rest = Math.floor(rest / 36)) text = DIGITS[rest % 36]! + text
  return text
}
