import { keyHash } from '../../engine/keyspace/key-hash.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { HashSet, seededHash } from './hash-set.ts'

/**
 * The names that have been seen, as hashes of 63 bits: about 12 bytes a name, whatever its length. Among ten million names, two are taken
 * for one in about one run of 200,000. The hashes differ from process to process.
 */
export class NameSet {
  readonly #hashes = new HashSet()

  get size(): number {
    return this.#hashes.size
  }

  /** @returns false if it was there already */
  add(name: Bytes): boolean {
    const first = keyHash(name)
    return this.#hashes.add(first, seededHash(name, first) | 1)
  }
}

/** Both sides choose the same names. */
export function isInSample(name: Bytes, oneIn: number): boolean {
  return oneIn === 1 || (keyHash(name) >>> 0) % oneIn === 0
}
