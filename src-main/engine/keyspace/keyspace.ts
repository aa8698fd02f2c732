import type { Bytes } from '../../shared/bytes.ts'
import { keySlot, SLOT_COUNT } from '../../shared/key-slot.ts'
import type { Clock } from '../ports/clock.ts'
import { DEFAULT_ENCODING_LIMITS, type EncodingLimits } from './encoding-limits.ts'
import type { EventClass } from './event-class.ts'
import { ExpiryCycle } from './expiry-cycle.ts'
import { HashFieldExpiry } from './hash-field-expiry.ts'
import type { KeyExpiries } from './key-expiries.ts'
import { KeyScans } from './key-scans.ts'
import { KeySlots } from './key-slots.ts'
import type { KeyspaceObserver } from './keyspace-observer.ts'
import { LastUses } from './last-uses.ts'
import type { MemoryAccount } from './memory-account.ts'
import type { StringForm } from './string-form.ts'
import { HashValue } from './types/hash-value.ts'
import type { Value } from './value.ts'
import type { WideInteger } from './wide-integer.ts'

const CHANGE = { keepExpiry: true, isChange: true } as const

interface SetOptions {
  readonly keepExpiry?: boolean
  readonly isChange?: boolean
}

/**
 * One database. Its keys are kept by hash slot even outside cluster mode, so that the cost of GETKEYSINSLOT, SCAN cursors, slot flushes and
 * slot snapshots depends only on the size of the slot.
 *
 * Reading an expired key removes it (lazy expiry). On a replica it is only hidden, because only the primary decides on its removal and sends
 * the DEL (expire.c, expireIfNeeded).
 */
export class Keyspace {
  /** On a replica, expired keys are hidden but stay until the primary deletes them. */
  isReplica = false
  /**
   * While set, expired keys are hidden but not removed, because nothing may change the dataset while clients are
   * paused (expireIfNeeded, expireCycle).
   */
  keepsExpired = false
  /** Set while a replica applies its primary's stream: for the primary, a key exists until the primary deletes it. */
  seesExpired = false
  /** The limits of the compact encodings. This object is shared with the values of the database. */
  readonly encodingLimits: EncodingLimits
  /** Set while serving a client whose commands must not count as uses of a key (CLIENT NO-TOUCH). */
  keepsUses = false
  /** Lookups that found a key. Dispatch adds those of reading commands to INFO's keyspace_hits, and `misses` to keyspace_misses. */
  hits = 0
  misses = 0
  /** Whether keyspace notifications are on. While they are off, an event costs only this check. */
  notifies = false
  /** Counts changes. Dispatch compares it before and after a command to know whether the command wrote (server.dirty). */
  dirty = 0
  readonly slots = new KeySlots()
  readonly expiries: KeyExpiries = this.slots.expiries
  /** The expiries of single hash fields. */
  readonly fields: HashFieldExpiry
  readonly scans = new KeyScans(this.slots.keys)
  readonly uses: LastUses
  /** Set while maxmemory is set (`keepAccount`). */
  account: MemoryAccount | undefined
  /** The forms of strings that were not set as a whole. */
  private forms = new Map<Bytes, StringForm>()
  private readonly expiryCycle: ExpiryCycle
  private readonly clock: Clock
  private readonly observer: KeyspaceObserver

  /** @param encodingLimits pass another database's if the values are going to be moved there */
  constructor(
    clock: Clock,
    observer: KeyspaceObserver,
    encodingLimits: EncodingLimits = { ...DEFAULT_ENCODING_LIMITS },
  ) {
    this.clock = clock
    this.encodingLimits = encodingLimits
    this.observer = observer
    this.fields = new HashFieldExpiry(this, clock, observer)
    this.uses = new LastUses(clock, this.slots.keys)
    this.expiryCycle = new ExpiryCycle(this, clock)
  }

  /** How many keys there are, including expired ones that have not been removed yet (DBSIZE). */
  get size(): number {
    return this.slots.count
  }

  /** Whether expired keys and fields are hidden but stay, because this node may not remove them now. */
  get onlyHidesExpired(): boolean {
    return this.isReplica || this.keepsExpired
  }

  /** The value of a key; undefined if it doesn't exist or has expired. Counts as a use of the key. */
  get(key: Bytes): Value | undefined {
    const slot = keySlot(key)
    const value = this.valueIn(slot, key)
    if (!this.keepsUses) this.uses.used(slot, key, value !== undefined)
    if (value === undefined) this.missed(key)
    else this.hits++
    return value
  }

  /** The same, but doesn't count as a use, only as a hit or miss (LOOKUP_NOTOUCH: EXISTS, TTL, TYPE, OBJECT). */
  look(key: Bytes): Value | undefined {
    const value = this.peek(key)
    if (value === undefined) this.missed(key)
    else this.hits++
    return value
  }

  /** The same, but counts as nothing at all. */
  peek(key: Bytes): Value | undefined {
    return this.valueIn(keySlot(key), key)
  }

  private valueIn(slot: number, key: Bytes): Value | undefined {
    const value = this.slots.get(slot, key)
    return this.expiries.count > 0 && this.hasExpired(slot, key) ? undefined : value
  }

  private missed(key: Bytes): void {
    this.misses++
    this.notify('keymiss', 'keymiss', key)
  }

  has(key: Bytes): boolean {
    return this.peek(key) !== undefined
  }

  /** How the string under a key was made. */
  formOf(key: Bytes): StringForm {
    return this.forms.get(key) ?? 'whole'
  }

  /** Stores a string that was changed in place or assembled by BITOP. Keeps the key's expiry unless `options` says otherwise. */
  setGrown(key: Bytes, value: Bytes, options: SetOptions = CHANGE): void {
    this.setFormed(key, value, 'grown', options)
  }

  /** Stores a value that was copied or moved from another key, with the form it had there. */
  setFormed(key: Bytes, value: Value, form: StringForm, options?: SetOptions): void {
    this.set(key, value, options)
    if (form !== 'whole') this.forms.set(key, form)
  }

  /**
   * Stores a value under a key, and clears the key's expiry unless `keepExpiry` is set (setKey).
   * @param options `isChange`: the command has read the present value before, as INCR does, so that this use is already counted
   */
  set(key: Bytes, value: Value, options?: SetOptions): void {
    const slot = keySlot(key)
    // An expired key counts as gone, even for clients of a writable replica, so the new value has no expiry to keep.
    const keepsExpiry = options?.keepExpiry === true && !this.hasExpired(slot, key)
    this.observer.beforeWrite?.(slot)
    this.uses.written(slot)
    if (this.forms.size > 0) this.forms.delete(key)
    this.account?.put(key, value, this.slots.get(slot, key))
    const isNew = this.slots.put(slot, key, value)
    if (isNew) {
      this.uses.made(key)
      this.scans.added(slot, key)
    } else if (!this.keepsUses) this.uses.overwritten(key, options?.isChange === true)
    if (!keepsExpiry) this.expiries.drop(slot, key)
    if (value instanceof HashValue && value.hasExpiringFields) this.fields.remember(key)
    else this.fields.forget(key)
    this.announce(key)
    if (isNew) this.notify('new', 'new', key)
  }

  /** Call after changing a value in place (a push, an HSET). Counts the change and tells the observer. */
  touched(key: Bytes): void {
    const value = this.slots.get(keySlot(key), key)
    if (typeof value === 'object') this.slots.sizes.changed(value)
    if (value instanceof HashValue && !value.hasExpiringFields) this.fields.forget(key)
    this.account?.changed(value)
    this.announce(key)
  }

  private announce(key: Bytes): void {
    this.dirty++
    this.observer.changed?.(key)
  }

  /**
   * Call after changing a stream's groups or counters. That is replicated, but clients that watch or wait for the key don't notice it
   * (server.dirty alone).
   */
  noted(): void {
    this.dirty++
    this.observer.noted?.()
  }

  /** Call before changing a value in place, so that a snapshot can still take the old value. */
  beforeChange(key: Bytes): void {
    this.observer.beforeWrite?.(keySlot(key))
  }

  /** Removes a key; true if it existed. An expired key counts as missing. */
  delete(key: Bytes): boolean {
    if (this.peek(key) === undefined) return false
    this.remove(keySlot(key), key)
    this.announce(key)
    return true
  }

  /** Removes a key and sends the event `del`; true if the key existed. */
  deleteAndNotify(key: Bytes): boolean {
    const isDeleted = this.delete(key)
    if (isDeleted) this.notify('generic', 'del', key)
    return isDeleted
  }

  /** Removes an existing key to free memory, even one that has expired and is only hidden. */
  evict(key: Bytes): void {
    this.remove(keySlot(key), key)
    this.announce(key)
    this.notify('evicted', 'evicted', key)
  }

  /** Sends a keyspace notification about a key (notifyKeyspaceEvent). Call it after the change. */
  notify(kind: EventClass, event: string, key: Bytes): void {
    if (this.notifies) this.observer.event?.(kind, event, key)
  }

  /** When the key expires (Unix ms); undefined if it has no expiry or doesn't exist. */
  expiresAtMs(key: Bytes): WideInteger | undefined {
    return this.expiries.bySlot[keySlot(key)]?.get(key)
  }

  /** Sets the expiry of an existing key; undefined clears it. */
  setExpiry(key: Bytes, atMs: WideInteger | undefined): void {
    const slot = keySlot(key)
    this.observer.beforeWrite?.(slot)
    if (atMs === undefined) this.expiries.drop(slot, key)
    else {
      this.expiries.set(slot, key, atMs)
      if (this.isReplica && !this.seesExpired) this.expiries.own.add(key)
    }
    this.announce(key)
  }

  /** Removes all keys of a slot. Returns how many there were (delKeysInSlot). */
  clearSlot(slot: number): number {
    const keys = this.slots.keysIn(slot)
    const dropped = keys.size
    if (dropped === 0) return 0
    this.observer.beforeWrite?.(slot)
    this.emptySlot(slot)
    for (const key of keys) {
      const value = this.slots.delete(slot, key)!
      this.account?.removed(key, value)
      this.uses.removed(key)
      this.forms.delete(key)
      this.fields.forget(key)
      this.announce(key)
    }
    return dropped
  }

  private emptySlot(slot: number): void {
    this.expiries.dropSlot(slot)
    this.scans.emptied(slot)
  }

  /** Removes all keys (FLUSHDB). Returns how many there were. */
  clear(): number {
    const dropped = this.slots.count
    this.expiries.own.clear()
    this.fields.forgetAll()
    for (let slot = 0; slot < SLOT_COUNT; slot++) this.clearSlot(slot)
    return dropped
  }

  /**
   * Swaps all keys with another database (SWAPDB). Both observers are told of every slot with keys that is about to change, but not of single keys.
   */
  swapContent(other: Keyspace): void {
    for (let slot = 0; slot < SLOT_COUNT; slot++) {
      if (this.slots.countIn(slot) + other.slots.countIn(slot) === 0) continue
      this.observer.beforeWrite?.(slot)
      other.observer.beforeWrite?.(slot)
    }
    this.slots.swapWith(other.slots)
    this.scans.forgetAll()
    other.scans.forgetAll()
    ;[this.account, other.account] = [other.account, this.account]
    this.uses.swapWith(other.uses)
    this.fields.swapWith(other.fields)
    ;[this.forms, other.forms] = [other.forms, this.forms]
    this.dirty++
  }

  /**
   * Removes expired keys, checking about `limit` keys (activeExpireCycle). On a replica, it removes only keys whose expiry the replica's own
   * clients set. Call it several times a second, because it also updates the clock of `uses`.
   * @returns how many keys were removed
   */
  expireSome(limit: number): number {
    this.uses.tick()
    if (this.keepsExpired) return 0
    if (this.isReplica) return limit === 0 ? 0 : this.expiryCycle.expireOwn()
    if (limit > 0) this.fields.expireSome()
    return this.expiryCycle.expireSome(limit)
  }

  /** Whether the key has expired. A primary also removes it, unless `keepsExpired` is set. */
  hasExpired(slot: number, key: Bytes): boolean {
    const atMs = this.expiries.bySlot[slot]?.get(key)
    if (atMs === undefined || atMs > this.clock.nowMs()) return false
    if (this.isReplica) return !this.seesExpired
    if (!this.keepsExpired) this.expire(slot, key)
    return true
  }

  /** Removes a key that has expired. */
  expire(slot: number, key: Bytes): void {
    this.remove(slot, key)
    this.announce(key)
    this.notify('expired', 'expired', key)
    this.observer.expired(key)
  }

  private remove(slot: number, key: Bytes): void {
    this.observer.beforeWrite?.(slot)
    const value = this.slots.delete(slot, key)
    if (value !== undefined) {
      this.account?.removed(key, value)
      this.uses.removed(key)
    }
    this.scans.removed(slot, key)
    this.fields.forget(key)
    this.forms.delete(key)
    this.expiries.drop(slot, key)
    if (this.slots.countIn(slot) === 0) this.emptySlot(slot)
  }
}
