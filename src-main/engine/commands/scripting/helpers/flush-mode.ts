import type { Bytes } from '../../../../shared/bytes.ts'

/** Whether the argument is SYNC, ASYNC or missing. */
export function isFlushMode(word: Bytes | undefined): boolean {
  return word === undefined || /^a?sync$/i.test(word)
}
