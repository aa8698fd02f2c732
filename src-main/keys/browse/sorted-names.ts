import type { Bytes } from '../../shared/bytes.ts'
import { NameBlock } from './name-block.ts'

const MAX_IN_BLOCK = 512

/** Names in portions. Reading a million at once would hold up the thread. */
export type NamePortions = readonly (() => readonly Bytes[])[]

/** A set of names in the order of their bytes. It is kept in small blocks, so that millions arrive one by one and nothing is ever sorted as a whole. */
export class SortedNames {
  #blocks: NameBlock[] = []
  /** The rank of each block's first name; undefined after a change. */
  #starts: number[] | undefined
  #size = 0

  get size(): number {
    return this.#size
  }

  has(name: Bytes): boolean {
    return this.at(this.rankOf(name)) === name
  }

  /** @returns false if it was there */
  add(name: Bytes): boolean {
    if (this.#blocks.length === 0) this.#blocks.push(new NameBlock([]))
    const at = this.#blockOf(name)
    const block = this.#blocks[at]!
    const place = placeIn(block, name)
    if (block.at(place) === name) return false
    block.insert(place, name)
    if (block.length > MAX_IN_BLOCK) this.#blocks.splice(at, 1, ...halvesOf(block))
    this.#changeSize(1)
    return true
  }

  /** @returns false if it was not there */
  delete(name: Bytes): boolean {
    if (this.#size === 0) return false
    const at = this.#blockOf(name)
    const block = this.#blocks[at]!
    const place = placeIn(block, name)
    if (block.at(place) !== name) return false
    block.remove(place)
    if (block.length === 0) this.#blocks.splice(at, 1)
    this.#changeSize(-1)
    return true
  }

  /** How many names come before this one, whether it is in the set or not. */
  rankOf(name: Bytes): number {
    if (this.#size === 0) return 0
    const at = this.#blockOf(name)
    return this.#blockStarts()[at]! + placeIn(this.#blocks[at]!, name)
  }

  at(rank: number): Bytes | undefined {
    const starts = this.#blockStarts()
    const at = firstWhere(starts.length, (index) => starts[index]! > rank) - 1
    return this.#blocks[at]?.at(rank - starts[at]!)
  }

  /** The names as they are now. */
  snapshot(): NamePortions {
    return this.#blocks.map((block) => block.snapshot())
  }

  /** The names from `least` on. The set must not change while they are read. */
  *from(least: Bytes): Generator<Bytes> {
    for (let at = this.#blockOf(least), isFirst = true; at < this.#blocks.length; at++, isFirst = false) {
      const block = this.#blocks[at]!
      for (let place = isFirst ? placeIn(block, least) : 0; place < block.length; place++) yield block.at(place)!
    }
  }

  #changeSize(by: number): void {
    this.#size += by
    this.#starts = undefined
  }

  /** The last block that doesn't begin after the name, or else the first. */
  #blockOf(name: Bytes): number {
    const blocks = this.#blocks
    return Math.max(0, firstWhere(blocks.length, (index) => name < (blocks[index]!.first ?? name)) - 1)
  }

  #blockStarts(): number[] {
    let rank = 0
    return (this.#starts ??= this.#blocks.map(({ length }) => (rank += length) - length))
  }
}

function placeIn(block: NameBlock, name: Bytes): number {
  return firstWhere(block.length, (index) => !block.isBefore(index, name))
}

function halvesOf(block: NameBlock): NameBlock[] {
  const names = block.snapshot()()
  return [names.slice(0, MAX_IN_BLOCK / 2), names.slice(MAX_IN_BLOCK / 2)].map((half) => new NameBlock(half))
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
