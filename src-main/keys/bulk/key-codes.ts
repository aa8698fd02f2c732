import { keyHash } from '../../engine/keyspace/key-hash.ts'
import type { Bytes } from '../../shared/bytes.ts'

/** Each grows by itself, so that no step holds up the thread. */
const TABLE_BITS = 8
const FIRST_CAPACITY = 8
const MAX_LOAD = 0.75
const GROWTH = 1.5
/** A record is the code, the length of the name, and the name. */
const [LENGTH_AT, NAME_AT] = [4, 8]

/** About what a key takes beside its name. */
export const KEY_CODE_BYTES = 28

/**
 * A 32-bit number for each key, by its exact name. It lies outside the JavaScript heap, which V8 lets grow to four times of what is
 * in use.
 */
export class KeyCodes {
  readonly #tables = new Array<Table | undefined>(2 ** TABLE_BITS)

  get(key: Bytes): number | undefined {
    const hash = keyHash(key)
    return this.#tables[indexOf(hash)]?.get(key, hash)
  }

  set(key: Bytes, code: number): void {
    const hash = keyHash(key)
    const table = (this.#tables[indexOf(hash)] ??= new Table())
    table.set(key, hash, code)
  }

  clear(): void {
    this.#tables.fill(undefined)
  }
}

function indexOf(hash: number): number {
  return hash >>> (32 - TABLE_BITS)
}

class Table {
  /** Pairs of a hash and where its record starts, which is 0 for a free place. */
  #places = new Int32Array(2 * FIRST_CAPACITY)
  #count = 0
  #records = new DataView(new ArrayBuffer(0))
  #endAt = 1

  get(key: Bytes, hash: number): number | undefined {
    const recordAt = this.#places[this.#placeOf(key, hash) + 1]!
    return recordAt === 0 ? undefined : this.#records.getInt32(recordAt, true)
  }

  set(key: Bytes, hash: number, code: number): void {
    if (2 * this.#count >= MAX_LOAD * this.#places.length) this.#growPlaces()
    const at = this.#placeOf(key, hash)
    if (this.#places[at + 1] === 0) {
      this.#places[at] = hash
      this.#places[at + 1] = this.#append(key)
      this.#count++
    }
    this.#records.setInt32(this.#places[at + 1]!, code, true)
  }

  /** Where it is, or where it would go. */
  #placeOf(key: Bytes, hash: number): number {
    const [places, mask] = [this.#places, this.#places.length - 1]
    let at = (2 * hash) & mask
    while (places[at + 1] !== 0 && !(places[at] === hash && this.#isNamed(places[at + 1]!, key))) at = (at + 2) & mask
    return at
  }

  #isNamed(recordAt: number, key: Bytes): boolean {
    if (this.#records.getInt32(recordAt + LENGTH_AT, true) !== key.length) return false
    for (let at = 0; at < key.length; at++)
      if (this.#records.getUint8(recordAt + NAME_AT + at) !== key.charCodeAt(at)) return false
    return true
  }

  /** @returns where the new record starts */
  #append(key: Bytes): number {
    const recordAt = this.#endAt
    this.#endAt += NAME_AT + key.length
    if (this.#endAt > this.#records.byteLength) {
      const larger = new Uint8Array(Math.max(this.#endAt, Math.ceil(GROWTH * this.#records.byteLength)))
      larger.set(new Uint8Array(this.#records.buffer))
      this.#records = new DataView(larger.buffer)
    }
    this.#records.setInt32(recordAt + LENGTH_AT, key.length, true)
    for (let at = 0; at < key.length; at++) this.#records.setUint8(recordAt + NAME_AT + at, key.charCodeAt(at))
    return recordAt
  }

  #growPlaces(): void {
    const [old, larger] = [this.#places, new Int32Array(2 * this.#places.length)]
    const mask = larger.length - 1
    for (let from = 0; from < old.length; from += 2) {
      if (old[from + 1] === 0) continue
      let at = (2 * old[from]!) & mask
      while (larger[at + 1] !== 0) at = (at + 2) & mask
      larger[at] = old[from]!
      larger[at + 1] = old[from + 1]!
    }
    this.#places = larger
  }
}
