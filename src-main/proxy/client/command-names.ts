import { SHORT_STRING_BYTES } from '../../resp/short-strings.ts'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'

const MAX_NAMES = 512
const names = new Map<Bytes, Bytes>()

/** A command's name in lower case, mostly as the same string object as last time. V8 then has its hash, and compares it by its address. */
export function commandNameOf(sent: Bytes): Bytes {
  if (sent.length > SHORT_STRING_BYTES) return asciiLower(sent)
  let name = names.get(sent)
  if (name !== undefined) return name
  if (names.size >= MAX_NAMES) names.clear()
  names.set(sent, (name = asciiLower(sent)))
  return name
}
