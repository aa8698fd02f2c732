import type { Bytes } from '../../shared/bytes.ts'
import { SLOT_COUNT } from '../../shared/key-slot.ts'
import type { Random } from '../ports/random.ts'
import type { SlotKeys } from './slot-keys.ts'

/** A slot with at least this many keys keeps its iterator, so that the next draw doesn't start from its first key again. */
const CROWDED = 16
/** How many crowded slots keep their iterator. Beyond that, the oldest iterator is dropped. */
const MAX_PLACES = 256

/** Where the last draw from a crowded slot stopped. */
interface Place {
  /** The slot has other keys after SWAPDB or a flush. Then this place is worth nothing. */
  readonly keysOfSlot: SlotKeys
  readonly rest: Iterator<Bytes>
}

/**
 * Draws a few keys for eviction to choose from, at the same cost however many keys there are. Each draw starts at a random slot. In a crowded
 * slot it continues where the last draw stopped, because a Map can't be entered at a random position.
 */
export class KeySampler {
  private readonly places = new Map<number, Place>()
  private readonly slots: readonly (SlotKeys | undefined)[]

  /** @param slots the keys of each slot */
  constructor(slots: readonly (SlotKeys | undefined)[]) {
    this.slots = slots
  }

  /** Draws `count` keys, or fewer if there aren't that many. A small database may give the same key twice. */
  draw(count: number, random: Random): Bytes[] {
    const keys: Bytes[] = []
    const start = random.below(SLOT_COUNT)
    for (let step = 0; step < SLOT_COUNT && keys.length < count; step++) {
      const slot = (start + step) % SLOT_COUNT
      const keysOfSlot = this.slots[slot]
      if (keysOfSlot !== undefined) this.drawFrom(slot, keysOfSlot, count, keys)
    }
    return keys
  }

  private drawFrom(slot: number, keysOfSlot: SlotKeys, count: number, keys: Bytes[]): void {
    if (keysOfSlot.size < CROWDED) {
      for (const key of keysOfSlot.keys()) if (keys.length < count) keys.push(key)
      return
    }
    const place = this.places.get(slot)
    let rest = place?.keysOfSlot === keysOfSlot ? place.rest : undefined
    for (let turns = 0; turns < 2; turns++) {
      rest ??= keysOfSlot.keys()
      for (let next = rest.next(); next.done !== true; next = rest.next()) {
        keys.push(next.value)
        if (keys.length === count) return this.remember(slot, { keysOfSlot, rest })
      }
      rest = undefined
      this.places.delete(slot)
    }
  }

  private remember(slot: number, place: Place): void {
    if (!this.places.has(slot) && this.places.size >= MAX_PLACES) this.places.delete(this.places.keys().next().value!)
    this.places.set(slot, place)
  }
}
