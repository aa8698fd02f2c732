import type { Bytes } from '../../shared/bytes.ts'
import { SLOT_COUNT } from '../../shared/key-slot.ts'
import { ScanBuckets } from './scan-buckets.ts'
import type { SlotKeys } from './slot-keys.ts'

/** A slot with at least this many keys is scanned in parts. A smaller one is returned whole. */
const PIECEWISE_SCAN_FROM = 512

/** Runs SCAN over the keys of a database. */
export class KeyScans {
  private readonly slots: readonly (SlotKeys | undefined)[]
  /** The keys of crowded slots in scan order, kept while a scan of the slot is under way. */
  private readonly crowded = new Map<number, ScanBuckets>()

  /** @param slots the keys of each slot */
  constructor(slots: readonly (SlotKeys | undefined)[]) {
    this.slots = slots
  }

  /**
   * Returns at least `count` keys from a SCAN cursor on (fewer only at the end), and the next cursor, which is 0 at the end.
   * A cursor is a slot and, in a crowded slot, a position in the order of the keys' hashes. It needs no state on the server. A key that exists
   * during the whole scan is returned at least once. Expired keys are returned, too.
   */
  next(cursor: number, count: number): { next: number; keys: Bytes[] } {
    const keys: Bytes[] = []
    let slot = cursor % SLOT_COUNT
    let position = Math.floor(cursor / SLOT_COUNT)
    while (slot < SLOT_COUNT && keys.length < count) {
      position = this.scanSlot(slot, position, count, keys)
      if (position === 0) slot++
    }
    return { next: slot >= SLOT_COUNT ? 0 : position * SLOT_COUNT + slot, keys }
  }

  added(slot: number, key: Bytes): void {
    this.crowded.get(slot)?.add(key)
  }

  removed(slot: number, key: Bytes): void {
    this.crowded.get(slot)?.remove(key)
  }

  /** Call when a slot has lost all its keys. */
  emptied(slot: number): void {
    this.crowded.delete(slot)
  }

  /** Call when all keys have been replaced. */
  forgetAll(): void {
    this.crowded.clear()
  }

  private scanSlot(slot: number, position: number, count: number, keys: Bytes[]): number {
    const keysOfSlot = this.slots[slot]
    if (keysOfSlot === undefined) return 0
    if (keysOfSlot.size < PIECEWISE_SCAN_FROM) {
      for (const key of keysOfSlot.keys()) keys.push(key)
      return 0
    }
    const buckets = this.crowded.get(slot) ?? new ScanBuckets(keysOfSlot.keys(), keysOfSlot.size)
    const next = buckets.collect(position, count, keys)
    if (next === 0) this.crowded.delete(slot)
    else this.crowded.set(slot, buckets)
    return next
  }
}
