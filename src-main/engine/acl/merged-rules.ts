import type { Bytes } from '../../shared/bytes.ts'

/** Rules ready to be applied, or the word that opens a selector which is never closed. */
export type MergedRules = { readonly rules: readonly Bytes[] } | { readonly unmatched: Bytes }

/** Joins selectors that were split into several words: `(+get`, `~a*)` becomes `(+get ~a*)` (ACLMergeSelectorArguments). */
export function mergeSelectorWords(words: readonly Bytes[]): MergedRules {
  const rules: Bytes[] = []
  let opening: Bytes | undefined
  let inside = ''
  for (const word of words) {
    if (opening === undefined && word.startsWith('(') && !word.endsWith(')')) {
      opening = inside = word
      continue
    }
    if (opening === undefined) {
      rules.push(word)
      continue
    }
    inside += ` ${word}`
    if (!word.endsWith(')')) continue
    rules.push(inside)
    opening = undefined
  }
  return opening === undefined ? { rules } : { unmatched: opening }
}
