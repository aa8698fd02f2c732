import type { Bytes } from '../../shared/bytes.ts'
import { unquotedParts } from '../../shared/quoting/inline.ts'

/** What begins a comment or another command in the shell, SQL, Lua or C. */
const OPENING = /^(#|\/\/|\/\*|--|&&|\|\|?)/
const ANYWHERE = /[#;|]|\/[/*]|--|&&/
const SORT = /^sort(_ro)?$/i

/**
 * The first sign of a line that its author may mean as the start of a comment or of a second command. Redis knows neither, so
 * `DEL a # old session` would delete four keys.
 */
export function straySyntaxIn(line: Bytes): Bytes | undefined {
  const words = ANYWHERE.test(line) ? (unquotedParts(line) ?? []) : []
  for (const [at, word] of words.entries()) {
    if (word === '#' && SORT.test(words[0]!) && /^get$/i.test(words[at - 1] ?? '')) continue
    const sign = OPENING.exec(word)?.[0] ?? (word.endsWith('#') ? '#' : undefined)
    if (sign !== undefined) return sign
    if (at === words.length - 1 ? word.endsWith(';') : word.includes(';')) return ';'
  }
  return undefined
}

/** Whether a word needs quotes to pass `straySyntaxIn` at any place in a line. */
export function mayLookLikeSyntax(word: Bytes): boolean {
  return ANYWHERE.test(word)
}
