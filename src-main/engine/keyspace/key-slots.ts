import type { Bytes } from '../../shared/bytes.ts'
import { SLOT_COUNT } from '../../shared/key-slot.ts'
import type { Random } from '../ports/random.ts'
import { exchangeElements } from './exchange.ts'
import { KeyExpiries } from './key-expiries.ts'
import { KeySizes } from './key-sizes.ts'
import { KeySampler } from './key-sampler.ts'
import { FULLEST, KeyTable } from './key-table.ts'
import type { Value } from './value.ts'
import type { WideInteger } from './wide-integer.ts'

const NO_KEYS: ReadonlySet<Bytes> = new Set()

/** 2^8 slots share one table. That keeps tables small enough to double quickly, even with ten million keys. */
const SLOTS_OF_TABLE_BITS = 8
const TABLE_COUNT = SLOT_COUNT >> SLOTS_OF_TABLE_BITS
/** How much the fill limits of the tables differ. Keys spread evenly, so with equal limits all tables would double in the same turn. */
const FILL_SPREAD = 0.2

/** A key with its value and its expiry (Unix ms). */
export interface KeyEntry {
  readonly key: Bytes
  readonly value: Value
  readonly expiresAtMs: WideInteger | undefined
}

/**
 * The keys of a database by hash slot, including expired keys that have not been removed yet. Lookups go through a few tables that each serve
 * many slots. Each slot also lists its own keys, in the order they were added.
 */
export class KeySlots {
  /** How many keys all slots have together. */
  count = 0
  /** The keys of each slot; undefined for an empty slot. */
  readonly keys = new Array<Set<Bytes> | undefined>(SLOT_COUNT).fill(undefined)
  readonly expiries = new KeyExpiries()
  sizes = new KeySizes()
  /** A table is created with its first key, because most databases stay empty. */
  private readonly tables = new Array<KeyTable | undefined>(TABLE_COUNT).fill(undefined)
  private readonly samplers = { all: new KeySampler(this.keys), expiring: new KeySampler(this.expiries.bySlot) }

  get(slot: number, key: Bytes): Value | undefined {
    return this.tables[slot >> SLOTS_OF_TABLE_BITS]?.get(key)
  }

  /** Stores a value under a key; true if the key is new. */
  put(slot: number, key: Bytes, value: Value): boolean {
    const index = slot >> SLOTS_OF_TABLE_BITS
    const table = (this.tables[index] ??= new KeyTable(FULLEST - (FILL_SPREAD * index) / TABLE_COUNT))
    const before = table.put(key, value)
    if (before !== undefined) this.sizes.remove(before)
    this.sizes.add(value)
    if (before !== undefined) return false
    const keys = (this.keys[slot] ??= new Set())
    keys.add(key)
    this.count++
    return true
  }

  /** Removes a key but not its expiry. Returns its value, or undefined if there was no such key. */
  delete(slot: number, key: Bytes): Value | undefined {
    const value = this.tables[slot >> SLOTS_OF_TABLE_BITS]?.delete(key)
    if (value === undefined) return undefined
    this.sizes.remove(value)
    const keys = this.keys[slot]!
    keys.delete(key)
    if (keys.size === 0) this.keys[slot] = undefined
    this.count--
    return value
  }

  /** How many keys a slot has (COUNTKEYSINSLOT). */
  countIn(slot: number): number {
    return this.keys[slot]?.size ?? 0
  }

  /** The keys of a slot. */
  keysIn(slot: number): ReadonlySet<Bytes> {
    return this.keys[slot] ?? NO_KEYS
  }

  /** All keys of a slot. The caller may remove the key it has just received. */
  *entriesIn(slot: number): Generator<KeyEntry> {
    const keys = this.keys[slot]
    if (keys === undefined) return
    for (const key of keys)
      yield { key, value: this.get(slot, key)!, expiresAtMs: this.expiries.bySlot[slot]?.get(key) }
  }

  /** All keys, slot by slot. */
  *entries(): Generator<KeyEntry> {
    for (let slot = 0; slot < SLOT_COUNT; slot++) if (this.keys[slot]) yield* this.entriesIn(slot)
  }

  /** Draws a few keys for eviction to choose from. */
  sample(only: 'all' | 'expiring', count: number, random: Random): Bytes[] {
    const available = only === 'all' ? this.count : this.expiries.count
    return this.samplers[only].draw(Math.min(count, available), random)
  }

  /** A random key, with equal chances for all keys; undefined if there are none. */
  randomKey(random: Random): Bytes | undefined {
    if (this.count === 0) return undefined
    let left = random.below(this.count)
    for (const keys of this.keys) {
      if (keys === undefined) continue
      if (left >= keys.size) left -= keys.size
      else for (const key of keys) if (left-- === 0) return key
    }
    return undefined
  }

  /** Swaps all keys with another database. */
  swapWith(other: KeySlots): void {
    exchangeElements(this.tables, other.tables)
    exchangeElements(this.keys, other.keys)
    this.expiries.swapWith(other.expiries)
    ;[this.sizes, other.sizes] = [other.sizes, this.sizes]
    ;[this.count, other.count] = [other.count, this.count]
  }
}
