import type { Bytes } from '../../shared/bytes.ts'
import { keyHash } from './key-hash.ts'
import type { Value } from './value.ts'

const MIN_CELLS = 8
/** The highest fill level. At three quarters, a search checks two or three cells, which share a cache line. */
export const FULLEST = 0.75
/** No key has been found yet, or the last one found has been removed. */
const NOWHERE = -1
/** A page holds 1024 keys with their values, which is 2^11 elements. */
const PAGE_BITS = 11
const PAGE_MASK = (1 << PAGE_BITS) - 1

type Page = (Bytes | Value | undefined)[]

/**
 * A hash table from keys to values. In a large dataset, a lookup spends most of its time waiting for memory, so this one touches as few
 * places as possible. The hash and the entry's position are side by side in one array (linear probing), key and value are side by side in a page,
 * and only the key's own text is one more place. A Map touches twice as many, because its entries don't hold the hash.
 *
 * Pages are never copied. A single array of all entries would be copied at each growth, and the garbage collector would then scan the copy at once.
 */
export class KeyTable {
  /** Pairs of a key's hash and its position plus one. A position field of 0 marks an empty cell. */
  private cells = new Int32Array(2 * MIN_CELLS)
  private mask = MIN_CELLS - 1
  /** Pairs of a key and its value. Positions count on from page to page. */
  private pages: Page[] = []
  private end = 0
  /** Positions of removed entries, to be reused. */
  private free: number[] = []
  private count = 0
  /** The last key found: a command that reads a key usually writes it next. */
  private lastKey: Bytes = ''
  private lastPlace = NOWHERE
  private readonly fullest: number

  /**
   * @param fullest how full the cells may get before their number doubles, at most `FULLEST`. With different limits, tables that fill at the same
   * pace don't all grow at once.
   */
  constructor(fullest = FULLEST) {
    this.fullest = fullest
  }

  get(key: Bytes): Value | undefined {
    const place = this.find(key)
    return place === NOWHERE ? undefined : this.pages[place >> PAGE_BITS]![(place & PAGE_MASK) + 1]
  }

  /** Stores a value under a key. Returns the value that it replaces, or undefined if the key is new. */
  put(key: Bytes, value: Value): Value | undefined {
    const place = this.find(key)
    if (place === NOWHERE) return void this.add(key, value)
    const page = this.pages[place >> PAGE_BITS]!
    const at = (place & PAGE_MASK) + 1
    const before = page[at]
    page[at] = value
    return before
  }

  /** Removes a key. Returns its value, or undefined if there was no such key. */
  delete(key: Bytes): Value | undefined {
    const place = this.find(key)
    if (place === NOWHERE) return undefined
    const page = this.pages[place >> PAGE_BITS]!
    const at = place & PAGE_MASK
    const value = page[at + 1]
    this.vacate(this.cellOf(keyHash(key), place))
    page[at] = page[at + 1] = undefined
    this.free.push(place)
    this.count--
    this.lastPlace = NOWHERE
    if (this.count * 8 <= this.mask && this.mask >= MIN_CELLS) this.compact()
    return value
  }

  private find(key: Bytes): number {
    if (this.lastPlace !== NOWHERE && key === this.lastKey) return this.lastPlace
    const { cells, pages, mask } = this
    const hash = keyHash(key)
    for (let cell = hash & mask; ; cell = (cell + 1) & mask) {
      const place = cells[2 * cell + 1]! - 1
      if (place === NOWHERE) return NOWHERE
      if (cells[2 * cell] !== hash || pages[place >> PAGE_BITS]![place & PAGE_MASK] !== key) continue
      this.lastKey = key
      return (this.lastPlace = place)
    }
  }

  private add(key: Bytes, value: Value): void {
    if (this.count >= (this.mask + 1) * this.fullest) this.grow()
    const place = this.free.pop()
    this.count++
    this.occupy(keyHash(key), place === undefined ? this.append(key, value) : this.reuse(place, key, value))
  }

  private append(key: Bytes, value: Value): number {
    const place = this.end
    if ((place & PAGE_MASK) === 0) this.pages.push([])
    this.pages[place >> PAGE_BITS]!.push(key, value)
    this.end += 2
    return place
  }

  private reuse(place: number, key: Bytes, value: Value): number {
    const page = this.pages[place >> PAGE_BITS]!
    page[place & PAGE_MASK] = key
    page[(place & PAGE_MASK) + 1] = value
    return place
  }

  private occupy(hash: number, place: number): void {
    const { cells, mask } = this
    let cell = hash & mask
    while (cells[2 * cell + 1] !== 0) cell = (cell + 1) & mask
    cells[2 * cell] = hash
    cells[2 * cell + 1] = place + 1
  }

  /** The cell of an existing entry. */
  private cellOf(hash: number, place: number): number {
    const { cells, mask } = this
    let cell = hash & mask
    while (cells[2 * cell + 1] !== place + 1) cell = (cell + 1) & mask
    return cell
  }

  /** Empties a cell, and moves up the entries behind it that a search would otherwise miss (D. E. Knuth, TAOCP 6.4, algorithm R). */
  private vacate(cell: number): void {
    const { cells, mask } = this
    let hole = cell
    for (let at = (hole + 1) & mask; cells[2 * at + 1] !== 0; at = (at + 1) & mask) {
      const distance = (at - cells[2 * at]!) & mask
      if (distance < ((at - hole) & mask)) continue
      cells[2 * hole] = cells[2 * at]!
      cells[2 * hole + 1] = cells[2 * at + 1]!
      hole = at
    }
    cells[2 * hole + 1] = 0
  }

  private grow(): void {
    const before = this.cells
    this.resize((this.mask + 1) * 2)
    for (let at = 0; at < before.length; at += 2)
      if (before[at + 1] !== 0) this.occupy(before[at]!, before[at + 1]! - 1)
  }

  /** Shrinks the table and its pages after most keys have been removed. */
  private compact(): void {
    const { cells, pages } = this
    this.resize(Math.max(MIN_CELLS, (this.mask + 1) / 4))
    this.pages = []
    this.end = 0
    this.free = []
    this.lastPlace = NOWHERE
    for (let at = 0; at < cells.length; at += 2) {
      const place = cells[at + 1]! - 1
      if (place === NOWHERE) continue
      const page = pages[place >> PAGE_BITS]!
      this.occupy(cells[at]!, this.append(page[place & PAGE_MASK] as Bytes, page[(place & PAGE_MASK) + 1]!))
    }
  }

  private resize(cellCount: number): void {
    this.cells = new Int32Array(2 * cellCount)
    this.mask = cellCount - 1
  }
}
