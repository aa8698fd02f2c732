import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'

/** Whether an argument is this word, in upper or lower case. `word` must be in lower case. */
export function isKeyword(argument: Bytes | undefined, word: string): boolean {
  return (
    argument !== undefined && argument.length === word.length && (argument === word || asciiLower(argument) === word)
  )
}
