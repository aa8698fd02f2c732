import { isUtf8 } from 'node:buffer'
import type { Bytes } from '../bytes.ts'
import { quoted } from './quoted.ts'
import { bytesFromText, textFromBytes } from '../text.ts'
import { keyFromTyped } from './typed-key.ts'

const PLAIN = /^[!#-&(-~]+$/
/** Characters that can't be seen, or can't be told from a space. */
const UNSEEN = /[\p{C}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]|(?! )\p{Zs}/u
const ESCAPED = new RegExp(`["\\\\]|${UNSEEN.source}`, 'gu')
/** Without quotes, such a text would look like another one, or like none. */
const MISLEADING = /^$|^["' ]| $| {2}/

/**
 * Bytes as text in which every character shows, and which {@link bytesFromExact} turns back into the same bytes.
 * Where plain text can't do that, it is put in quotes as redis-cli reads them. Letters of any script stay letters.
 */
export function exactText(bytes: Bytes): string {
  if (PLAIN.test(bytes)) return bytes
  const text = textFromBytes(bytes)
  return MISLEADING.test(text) || UNSEEN.test(text) || !isText(bytes) ? inQuotes(bytes) : text
}

export function bytesFromExact(text: string): Bytes {
  return keyFromTyped(text)
}

/** Like {@link exactText}, but always in quotes. */
export function inQuotes(bytes: Bytes): string {
  if (!isText(bytes)) return quoted(bytes)
  return `"${textFromBytes(bytes).replace(ESCAPED, (character) => quoted(bytesFromText(character)).slice(1, -1))}"`
}

function isText(bytes: Bytes): boolean {
  return isUtf8(Buffer.from(bytes, 'latin1'))
}
