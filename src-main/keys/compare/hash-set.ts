/** Each grows by itself, so that no step copies the whole set. */
const TABLE_BITS = 10
const FIRST_CAPACITY = 8
const MAX_LOAD = 0.8
const GROWTH = 1.4

/** A set of hashes, at about 12 bytes each. A hash is two 32-bit integers, of which the second is not 0. */
export class HashSet {
  size = 0
  readonly #tables = new Array<Int32Array | undefined>(2 ** TABLE_BITS)
  readonly #counts = new Int32Array(2 ** TABLE_BITS)

  has(first: number, second: number): boolean {
    const table = this.#tables[indexOf(first)]
    return table !== undefined && table[placeOf(table, first, second) + 1] !== 0
  }

  /** @returns false if it was there already */
  add(first: number, second: number): boolean {
    const index = indexOf(first)
    let table = (this.#tables[index] ??= new Int32Array(2 * FIRST_CAPACITY))
    if (2 * this.#counts[index]! >= MAX_LOAD * table.length) table = this.#tables[index] = grown(table)
    if (!insert(table, first, second)) return false
    this.#counts[index]!++
    this.size++
    return true
  }

  delete(first: number, second: number): void {
    if (!this.has(first, second)) return
    const table = this.#tables[indexOf(first)]!
    let at = placeOf(table, first, second)
    table[at + 1] = 0
    // A search ends at a free place, so those that follow are put in again.
    for (at = (at + 2) % table.length; table[at + 1] !== 0; at = (at + 2) % table.length) {
      const next = table[at + 1]!
      table[at + 1] = 0
      insert(table, table[at]!, next)
    }
    this.#counts[indexOf(first)]!--
    this.size--
  }

  /** All hashes as pairs, in portions. */
  *portions(): Generator<Int32Array> {
    for (const table of this.#tables) if (table !== undefined) yield table.filter((_, at) => table[at | 1] !== 0)
  }
}

function indexOf(first: number): number {
  return first >>> (32 - TABLE_BITS)
}

/** Where it is, or where it would go. */
function placeOf(table: Int32Array, first: number, second: number): number {
  let at = 2 * ((second >>> 1) % (table.length / 2))
  while (table[at + 1] !== 0 && (table[at] !== first || table[at + 1] !== second))
    at = at + 2 === table.length ? 0 : at + 2
  return at
}

function insert(table: Int32Array, first: number, second: number): boolean {
  const at = placeOf(table, first, second)
  if (table[at + 1] !== 0) return false
  table[at] = first
  table[at + 1] = second
  return true
}

function grown(table: Int32Array): Int32Array {
  const larger = new Int32Array(2 * Math.ceil((GROWTH * table.length) / 2))
  for (let at = 0; at < table.length; at += 2) if (table[at + 1] !== 0) insert(larger, table[at]!, table[at + 1]!)
  return larger
}

/** The same in every process. A text that comes in pieces is hashed by giving each result as the next seed. */
export function seededHash(text: string, seed: number): number {
  let hash = seed
  for (let at = 0; at < text.length; at++) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x5bd1e995)
    hash ^= hash >>> 15
  }
  return hash
}
