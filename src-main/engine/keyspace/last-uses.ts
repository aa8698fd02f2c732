import type { Bytes } from '../../shared/bytes.ts'
import { keySlot, SLOT_COUNT } from '../../shared/key-slot.ts'
import type { Clock } from '../ports/clock.ts'
import type { KeyUses } from './key-uses.ts'
import type { SlotKeys } from './slot-keys.ts'

/**
 * When the keys of a database were last used. Always recorded per slot, which costs a read almost nothing and no memory per key.
 * Recorded per key only while the eviction policy needs it.
 */
export class LastUses {
  private readonly clock: Clock
  private readonly slots: readonly (SlotKeys | undefined)[]
  /** When a key of each slot was last used, in Unix seconds. */
  private usedAtSeconds = new Uint32Array(SLOT_COUNT)
  /** The time of the last `tick`. Reading the clock at every GET would cost more than the GET. */
  private coarseSeconds: number
  /** Set while the eviction policy depends on the use of keys. */
  private perKey: KeyUses | undefined

  /** @param slots the keys of each slot */
  constructor(clock: Clock, slots: readonly (SlotKeys | undefined)[]) {
    this.clock = clock
    this.slots = slots
    this.coarseSeconds = secondsOf(clock)
  }

  /** Reads the clock. Call several times a second. */
  tick(): void {
    this.coarseSeconds = secondsOf(this.clock)
  }

  /** Call when a key of the slot has been looked up. */
  used(slot: number, key: Bytes, exists: boolean): void {
    this.usedAtSeconds[slot] = this.coarseSeconds
    if (exists) this.perKey?.used(key, this.coarseSeconds)
  }

  /** Call when a key of the slot has been written. */
  written(slot: number): void {
    this.usedAtSeconds[slot] = this.coarseSeconds
  }

  made(key: Bytes): void {
    this.perKey?.made(key, this.coarseSeconds)
  }

  /**
   * Call when an existing key has been given another value, which is a use. A command that changes the present value (INCR) has read it before,
   * so that the use is already counted.
   */
  overwritten(key: Bytes, isChange: boolean): void {
    if (!isChange || this.perKey?.kind === 'lru') this.perKey?.used(key, this.coarseSeconds)
  }

  removed(key: Bytes): void {
    this.perKey?.removed(key)
  }

  /** Whole seconds since a key was last used (OBJECT IDLETIME). Without an LRU policy, the last use of any key in its slot counts. */
  idleSeconds(key: Bytes): number {
    if (this.perKey?.kind === 'lru') return this.perKey.idleSeconds(key, secondsOf(this.clock))
    return Math.max(0, secondsOf(this.clock) - this.usedAtSeconds[keySlot(key)]!)
  }

  /** How often a key is used, from 0 to 255 (OBJECT FREQ); undefined without an LFU policy. */
  frequency(key: Bytes): number | undefined {
    return this.perKey?.kind === 'lfu' ? this.perKey.frequency(key, secondsOf(this.clock)) : undefined
  }

  /** Sets the idle time or frequency that a key had elsewhere (RESTORE's IDLETIME and FREQ). Each has an effect only under the matching policy. */
  setPast(
    key: Bytes,
    past: { readonly idleSeconds?: number | undefined; readonly frequency?: number | undefined },
  ): void {
    if (past.idleSeconds !== undefined) this.perKey?.setIdle(key, past.idleSeconds, secondsOf(this.clock))
    if (past.frequency !== undefined) this.perKey?.setFrequency(key, past.frequency, secondsOf(this.clock))
  }

  /** Starts or replaces the recording per key; undefined ends it. */
  track(perKey: KeyUses | undefined): void {
    this.perKey = perKey
    if (perKey === undefined) return
    for (const keys of this.slots)
      if (keys !== undefined) for (const key of keys.keys()) perKey.made(key, this.coarseSeconds)
  }

  /** Records per key if the other database does. */
  trackLike(other: LastUses): void {
    this.track(other.perKey?.another())
  }

  /** Swaps what is known about the keys with another database. */
  swapWith(other: LastUses): void {
    ;[this.usedAtSeconds, other.usedAtSeconds] = [other.usedAtSeconds, this.usedAtSeconds]
    ;[this.perKey, other.perKey] = [other.perKey, this.perKey]
  }
}

function secondsOf(clock: Clock): number {
  return Math.floor(clock.nowMs() / 1000)
}
