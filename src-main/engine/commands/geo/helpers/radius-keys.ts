import type { Bytes } from '../../../../shared/bytes.ts'
import { isKeyword } from '../../arguments/keyword.ts'

/**
 * The positions of the keys of GEORADIUS and GEORADIUSBYMEMBER: the source, and the key after each STORE and STOREDIST. Only the last of these is
 * written. Redis's key specs find only the first STORE and the first STOREDIST, so they miss the written key if an option is repeated.
 */
export function radiusKeyIndexes(args: readonly Bytes[], firstOption: number): number[] {
  const found: Record<'store' | 'storedist', number[]> = { store: [], storedist: [] }
  for (let at = firstOption; at + 1 < args.length; at++) {
    if (isKeyword(args[at], 'store')) found.store.push(++at)
    else if (isKeyword(args[at], 'storedist')) found.storedist.push(++at)
  }
  return [1, ...found.store, ...found.storedist]
}
