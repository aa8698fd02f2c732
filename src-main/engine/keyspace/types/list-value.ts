import type { Bytes } from '../../../shared/bytes.ts'
import { DEFAULT_ENCODING_LIMITS, type EncodingLimits } from '../encoding-limits.ts'
import { EMPTY_LISTPACK_BYTES, fitsListpack, packedBytesOf } from './list-packing.ts'

const SMALLEST_CAPACITY = 8

/**
 * A list, kept in a ring buffer. Both ends and every index are reached in constant time, and an insertion in the middle moves only the
 * shorter side. The capacity is a power of two, so that an index wraps with a mask.
 */
export class ListValue {
  readonly type = 'list'
  /** Where the database's histogram of sizes has counted it. */
  sizeBin = 0
  private readonly limits: Readonly<EncodingLimits>
  /** The size of all elements as one listpack. */
  private packedBytes = EMPTY_LISTPACK_BYTES
  private isPacked: boolean
  private ring: (Bytes | undefined)[] = []
  private head = 0
  private count = 0

  constructor(items: Iterable<Bytes> = [], limits: Readonly<EncodingLimits> = DEFAULT_ENCODING_LIMITS) {
    this.limits = limits
    this.replace([...items])
    this.isPacked = fitsListpack(limits.listSize, this.packedBytes, this.count)
  }

  get length(): number {
    return this.count
  }

  encoding(): 'listpack' | 'quicklist' {
    return this.isPacked ? 'listpack' : 'quicklist'
  }

  copy(limits: Readonly<EncodingLimits>): ListValue {
    const copy = new ListValue(this.values(), limits)
    copy.isPacked = this.isPacked
    return copy
  }

  /** Chooses the encoding before these elements are added (listTypeTryConvertListpack). */
  expect(elements: readonly Bytes[]): void {
    if (!this.isPacked) return
    const sizeBytes = elements.reduce((sum, { length }) => sum + length, this.packedBytes)
    this.isPacked = fitsListpack(this.limits.listSize, sizeBytes, this.count + elements.length)
  }

  /** Chooses the encoding after elements were removed. It takes half the limit to go back, so that a list doesn't go to and fro. */
  shrunk(): void {
    this.isPacked ||= fitsListpack(this.limits.listSize, this.packedBytes, this.count, 0.5)
  }

  /** The elements from head to tail. */
  *values(): IterableIterator<Bytes> {
    for (let index = 0; index < this.count; index++) yield this.at(index)
  }

  /** The element at an index from 0 to length - 1. */
  at(index: number): Bytes {
    return this.ring[(this.head + index) & (this.ring.length - 1)]!
  }

  set(index: number, element: Bytes): void {
    this.packedBytes += packedBytesOf(element) - packedBytesOf(this.at(index))
    this.place(index, element)
  }

  pushTail(element: Bytes): void {
    if (this.count === this.ring.length) this.resize(this.ring.length * 2)
    this.ring[(this.head + this.count) & (this.ring.length - 1)] = element
    this.count++
    this.packedBytes += packedBytesOf(element)
  }

  pushHead(element: Bytes): void {
    if (this.count === this.ring.length) this.resize(this.ring.length * 2)
    this.head = (this.head - 1) & (this.ring.length - 1)
    this.ring[this.head] = element
    this.count++
    this.packedBytes += packedBytesOf(element)
  }

  popHead(): Bytes | undefined {
    if (this.count === 0) return undefined
    const element = this.ring[this.head]!
    this.packedBytes -= packedBytesOf(element)
    this.ring[this.head] = undefined
    this.head = (this.head + 1) & (this.ring.length - 1)
    this.count--
    this.shrink()
    return element
  }

  popTail(): Bytes | undefined {
    if (this.count === 0) return undefined
    const at = (this.head + this.count - 1) & (this.ring.length - 1)
    const element = this.ring[at]!
    this.packedBytes -= packedBytesOf(element)
    this.ring[at] = undefined
    this.count--
    this.shrink()
    return element
  }

  /** Inserts an element before the one at `index` (0 to length). */
  insert(index: number, element: Bytes): void {
    if (index < this.count / 2) {
      this.pushHead(element)
      for (let at = 0; at < index; at++) this.place(at, this.at(at + 1))
    } else {
      this.pushTail(element)
      for (let at = this.count - 1; at > index; at--) this.place(at, this.at(at - 1))
    }
    this.place(index, element)
  }

  /** Removes at most `limit` elements equal to `element`, starting at the head or the tail. Returns how many were removed. */
  removeEqual(element: Bytes, limit: number, from: 'head' | 'tail'): number {
    const found = this.findEqual(element, limit, from)
    if (found.length === 0) return 0
    const doomed = new Set(found)
    const kept: Bytes[] = []
    for (let index = 0; index < this.count; index++) if (!doomed.has(index)) kept.push(this.at(index))
    this.replace(kept)
    return found.length
  }

  /** Keeps only the elements from `start` to `stop` (inclusive). */
  keep(start: number, stop: number): void {
    const kept = stop - start + 1
    if (kept <= 0) this.replace([])
    else if (kept < this.count / 2) this.replace(this.slice(start, stop))
    else {
      for (let left = this.count - 1 - stop; left > 0; left--) this.popTail()
      for (let left = start; left > 0; left--) this.popHead()
    }
  }

  /** The elements from `start` to `stop` (inclusive). */
  slice(start: number, stop: number): Bytes[] {
    const elements: Bytes[] = []
    for (let index = start; index <= stop; index++) elements.push(this.at(index))
    return elements
  }

  private findEqual(element: Bytes, limit: number, from: 'head' | 'tail'): number[] {
    const found: number[] = []
    const step = from === 'head' ? 1 : -1
    for (
      let index = from === 'head' ? 0 : this.count - 1;
      index >= 0 && index < this.count && found.length < limit;
      index += step
    ) {
      if (this.at(index) === element) found.push(index)
    }
    return found
  }

  private place(index: number, element: Bytes): void {
    this.ring[(this.head + index) & (this.ring.length - 1)] = element
  }

  private replace(elements: Bytes[]): void {
    this.packedBytes = elements.reduce((sum, element) => sum + packedBytesOf(element), EMPTY_LISTPACK_BYTES)
    this.count = elements.length
    this.head = 0
    const ring: (Bytes | undefined)[] = elements
    const capacity = capacityFor(this.count)
    while (ring.length < capacity) ring.push(undefined)
    this.ring = ring
  }

  private shrink(): void {
    if (this.ring.length > SMALLEST_CAPACITY && this.count < this.ring.length >> 2) this.resize(this.ring.length >> 1)
  }

  private resize(capacity: number): void {
    const ring: (Bytes | undefined)[] = []
    for (let index = 0; index < this.count; index++) ring.push(this.at(index))
    while (ring.length < capacity) ring.push(undefined)
    this.ring = ring
    this.head = 0
  }
}

function capacityFor(count: number): number {
  let capacity = SMALLEST_CAPACITY
  while (capacity < count) capacity *= 2
  return capacity
}
