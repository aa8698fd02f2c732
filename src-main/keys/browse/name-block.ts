import type { Bytes } from '../../shared/bytes.ts'

/** Its length fits into one byte. Longer names stay strings, because each comparison would copy them. */
const MAX_PACKED_BYTES = 255
const GROWTH = 1.5

/** A long name, or where the record of a short one starts: its length, then its bytes. */
type Entry = Bytes | number

/**
 * A short list of names, packed outside the JavaScript heap. As strings, a million of them keep the garbage collector's threads so busy that the
 * app's thread waits 100 ms for a core.
 */
export class NameBlock {
  #entries: Entry[] = []
  /** Only ever appended to or replaced, so a snapshot can share it. */
  #records = Buffer.alloc(0)
  #endAt = 0
  #first: Bytes | undefined

  constructor(names: readonly Bytes[]) {
    this.#pack(names, 0)
  }

  get length(): number {
    return this.#entries.length
  }

  /** Every search reads it, so it is kept as a string too. */
  get first(): Bytes | undefined {
    return (this.#first ??= this.at(0))
  }

  at(place: number): Bytes | undefined {
    const entry = this.#entries[place]
    return entry === undefined ? undefined : nameOf(entry, this.#records)
  }

  /** In the order of bytes. It reads the record where it lies, because making a string of it takes longer than comparing. */
  isBefore(place: number, name: Bytes): boolean {
    const entry = this.#entries[place]!
    if (typeof entry === 'string') return entry < name
    const records = this.#records
    const length = records[entry]!
    for (let at = 0; at < length && at < name.length; at++) {
      const order = records[entry + 1 + at]! - name.charCodeAt(at)
      if (order !== 0) return order < 0
    }
    return length < name.length
  }

  /** @returns a function that gives the names as they are now, whatever changes until it is called */
  snapshot(): () => Bytes[] {
    const [entries, records] = [this.#entries.slice(), this.#records]
    return () => entries.map((entry) => nameOf(entry, records))
  }

  insert(place: number, name: Bytes): void {
    if (this.#endAt + recordBytesOf(name) > this.#records.length) this.#pack(this.snapshot()(), recordBytesOf(name))
    this.#entries.splice(place, 0, this.#append(name))
    if (place === 0) this.#first = undefined
  }

  remove(place: number): void {
    this.#entries.splice(place, 1)
    if (place === 0) this.#first = undefined
  }

  /** This also frees the records of removed names. */
  #pack(names: readonly Bytes[], spareBytes: number): void {
    const neededBytes = names.reduce((sum, name) => sum + recordBytesOf(name), spareBytes)
    this.#records = Buffer.alloc(Math.ceil(GROWTH * neededBytes))
    this.#endAt = 0
    this.#entries = names.map((name) => this.#append(name))
  }

  #append(name: Bytes): Entry {
    if (name.length > MAX_PACKED_BYTES) return name
    const recordAt = this.#endAt
    this.#records[recordAt] = name.length
    this.#endAt += 1 + this.#records.latin1Write(name, recordAt + 1)
    return recordAt
  }
}

function recordBytesOf({ length }: Bytes): number {
  return length > MAX_PACKED_BYTES ? 0 : 1 + length
}

function nameOf(entry: Entry, records: Buffer): Bytes {
  return typeof entry === 'string' ? entry : records.latin1Slice(entry + 1, entry + 1 + records[entry]!)
}
