import { asciiTrim } from '../ascii.ts'
import type { Bytes } from '../bytes.ts'
import { splitInlineArguments } from './inline.ts'
import { bytesFromText, textFromBytes } from '../text.ts'
import { quotedText } from './quoted.ts'

/* Keys are bytes, but people type text. Terminals show unprintable keys in quotes, so a key in quotes is read as a terminal reads it. */

const PLAIN = /^[!#-&(-~]+$/
const INVISIBLE = /[\p{C}\u2028\u2029]/u
/** Such a key needs quotes around it: a terminal would wait for the closing one. */
const LEADING_QUOTE = /^["']/
/** Matches one character or escape inside quotes, as `splitInlineArguments` reads them. */
const IN_DOUBLE_QUOTES = /\\x[0-9a-fA-F]{2}|\\?[^]/gu
const IN_SINGLE_QUOTES = /\\'|[^]/gu

/** The key for typed text. `"\xac\xed\x00"` is three bytes, as in redis-cli. Text without quotes, or with unbalanced ones, is taken as it is. */
export function keyFromTyped(text: string): Bytes {
  return quotedPart(text)?.key ?? bytesFromText(text)
}

/** A key as text that {@link keyFromTyped} turns back into the same key. In quotes only if needed. */
export function typedFromKey(key: Bytes): string {
  if (PLAIN.test(key)) return key
  const text = textFromBytes(key)
  return INVISIBLE.test(text) || LEADING_QUOTE.test(text) || keyFromTyped(text) !== key ? quotedText(key) : text
}

/** The position in the typed text of a byte of the key. */
export function offsetInTyped(text: string, byteOffset: number): number {
  const quoted = quotedPart(text)
  if (quoted === undefined) return textFromBytes(bytesFromText(text).slice(0, byteOffset)).length
  let at = quoted.start
  let bytes = 0
  for (const [unit] of text.slice(at).matchAll(text[at - 1] === '"' ? IN_DOUBLE_QUOTES : IN_SINGLE_QUOTES)) {
    if (bytes >= byteOffset) break
    bytes +=
      unit.length > 1 && unit.startsWith('\\')
        ? unit.length === 4
          ? 1
          : bytesFromText(unit.slice(1)).length
        : bytesFromText(unit).length
    at += unit.length
  }
  return at
}

/** The key, if the text is a single word in quotes, and where it starts after the opening quote. Otherwise undefined. */
function quotedPart(text: string): { readonly key: Bytes; readonly start: number } | undefined {
  const word = asciiTrim(text)
  const quote = word[0]
  if ((quote !== '"' && quote !== "'") || word.length < 2 || !word.endsWith(quote)) return undefined
  const words = splitInlineArguments(bytesFromText(word))
  return words?.length === 1 ? { key: words[0]!, start: text.indexOf(quote) + 1 } : undefined
}
