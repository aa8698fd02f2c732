import type { Bytes } from '../../shared/bytes.ts'

const MAX_IN_BLOCK = 512

/** A sorted set of names. It is kept in small blocks, so that millions arrive one by one and nothing is ever sorted as a whole. */
export class SortedNames {
  readonly #isBefore: (one: Bytes, other: Bytes) => boolean
  #blocks: Bytes[][] = []
  /** The rank of each block's first name; undefined after a change. */
  #starts: number[] | undefined
  #size = 0

  /** @param compare gives 0 only for equal names; without it, they are in the order of their bytes */
  constructor(compare?: (one: Bytes, other: Bytes) => number) {
    this.#isBefore = compare === undefined ? (one, other) => one < other : (one, other) => compare(one, other) < 0
  }

  get size(): number {
    return this.#size
  }

  has(name: Bytes): boolean {
    return this.at(this.rankOf(name)) === name
  }

  /** @returns false if it was there */
  add(name: Bytes): boolean {
    if (this.#blocks.length === 0) this.#blocks.push([])
    const at = this.#blockOf(name)
    const block = this.#blocks[at]!
    const place = this.#placeIn(block, name)
    if (block[place] === name) return false
    block.splice(place, 0, name)
    if (block.length > MAX_IN_BLOCK) this.#blocks.splice(at + 1, 0, block.splice(MAX_IN_BLOCK / 2))
    this.#changeSize(1)
    return true
  }

  /** @returns false if it was not there */
  delete(name: Bytes): boolean {
    const at = this.#blockOf(name)
    const block = this.#blocks[at] ?? []
    const place = this.#placeIn(block, name)
    if (block[place] !== name) return false
    block.splice(place, 1)
    if (block.length === 0) this.#blocks.splice(at, 1)
    this.#changeSize(-1)
    return true
  }

  /** How many names come before this one, whether it is in the set or not. */
  rankOf(name: Bytes): number {
    if (this.#size === 0) return 0
    const at = this.#blockOf(name)
    return this.#blockStarts()[at]! + this.#placeIn(this.#blocks[at]!, name)
  }

  at(rank: number): Bytes | undefined {
    const starts = this.#blockStarts()
    const at = firstWhere(starts.length, (index) => starts[index]! > rank) - 1
    return this.#blocks[at]?.[rank - starts[at]!]
  }

  toArray(): Bytes[] {
    return ([] as Bytes[]).concat(...this.#blocks)
  }

  /** The names from `least` on. The set must not change while they are read. */
  *from(least: Bytes): Generator<Bytes> {
    for (let at = this.#blockOf(least), isFirst = true; at < this.#blocks.length; at++, isFirst = false) {
      const block = this.#blocks[at]!
      yield* isFirst ? block.slice(this.#placeIn(block, least)) : block
    }
  }

  #changeSize(by: number): void {
    this.#size += by
    this.#starts = undefined
  }

  /** The last block that doesn't begin after the name, or else the first. */
  #blockOf(name: Bytes): number {
    const blocks = this.#blocks
    return Math.max(0, firstWhere(blocks.length, (index) => this.#isBefore(name, blocks[index]![0] ?? name)) - 1)
  }

  #placeIn(block: readonly Bytes[], name: Bytes): number {
    return firstWhere(block.length, (index) => !this.#isBefore(block[index]!, name))
  }

  #blockStarts(): number[] {
    let rank = 0
    return (this.#starts ??= this.#blocks.map(({ length }) => (rank += length) - length))
  }
}

/** Binary search. @returns `count` if it holds for no index */
function firstWhere(count: number, holds: (index: number) => boolean): number {
  let [low, high] = [0, count]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (holds(middle)) high = middle
    else low = middle + 1
  }
  return low
}
