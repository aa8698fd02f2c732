import { createHash } from 'node:crypto'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'

export const MAX_KEYS = 100_000

/** Different keys, with the numbers that the schemes go by. These are computed once, since users try many changes on the same keys. */
export interface KeySet {
  readonly keys: readonly Bytes[]
  /** The place of each key in byte order. */
  readonly ranks: Uint32Array
  readonly hashes: Uint32Array
  readonly slots: Uint32Array
}

export function keySetOf(all: readonly Bytes[]): KeySet {
  const keys = [...new Set(all)]
  const rankOf = new Map(keys.toSorted().map((key, rank) => [key, rank]))
  return {
    keys,
    ranks: Uint32Array.from(keys, (key) => rankOf.get(key)!),
    hashes: Uint32Array.from(keys, hash32),
    slots: Uint32Array.from(keys, keySlot),
  }
}

/** The first four bytes of MD5, read as ketama reads them. */
export function hash32(bytes: Bytes): number {
  return createHash('md5').update(bytes, 'latin1').digest().readUInt32LE(0)
}

/** Keys as an application has them: a few kinds, each numbered. */
export function exampleKeys(): Bytes[] {
  return (
    [
      ['user', 4000],
      ['session', 3000],
      ['order', 2000],
      ['cart', 1000],
    ] as const
  ).flatMap(([kind, count]) => Array.from({ length: count }, (_, at) => `${kind}:${at + 1}`))
}
