import type { Bytes } from '../../shared/bytes.ts'
import { unquotedParts } from '../../shared/quoting/inline.ts'

/** What begins a comment or another command in the shell, SQL, Lua or C, and the semicolon of Chinese keyboards. */
const SIGN = /[#;|]|\/[/*]|--|&&|\xef\xbc\x9b/
const AT_AN_END = new RegExp(`^(${SIGN.source})|(;|\\xef\\xbc\\x9b)$`)
const SEPARATOR = /;|&&|\xef\xbc\x9b/
const REMOVES = /del|rem|unlink|ack/i
const SORT = /^sort(_ro)?$/i

/**
 * The first sign of a line that its author may mean as the start of a comment or of a second command. Redis knows neither, so
 * `DEL a # old session` would delete four keys. Names and values such as `USER#1` or a URL have these signs inside, so there they
 * count only where the words that follow would be removed.
 */
export function straySyntaxIn(line: Bytes): Bytes | undefined {
  const words = SIGN.test(line) ? (unquotedParts(line) ?? []) : []
  const inside = REMOVES.test(words[0] ?? '') ? SIGN : SEPARATOR
  for (const [at, word] of words.entries()) {
    if (word === '#' && SORT.test(words[0]!) && /^get$/i.test(words[at - 1] ?? '')) continue
    const found = AT_AN_END.exec(word) ?? (at < words.length - 1 ? inside.exec(word) : null)
    if (found !== null) return found[0]
  }
  return undefined
}

/** Whether a word needs quotes to pass `straySyntaxIn` at any place in a line. */
export function mayLookLikeSyntax(word: Bytes): boolean {
  return SIGN.test(word)
}
