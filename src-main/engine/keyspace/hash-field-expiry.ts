import type { Bytes } from '../../shared/bytes.ts'
import type { Clock } from '../ports/clock.ts'
import type { EventClass } from './event-class.ts'
import { exchangeMembers } from './exchange.ts'
import type { KeyspaceObserver } from './keyspace-observer.ts'
import { HashValue, type ReadableHash } from './types/hash-value.ts'
import type { Value } from './value.ts'

/** How many hashes with expiring fields one round checks. */
const HASHES_A_ROUND = 1000

/** What is needed of the database that holds the hashes. */
export interface HashDatabase {
  readonly onlyHidesExpired: boolean
  readonly seesExpired: boolean
  peek(key: Bytes): Value | undefined
  beforeChange(key: Bytes): void
  touched(key: Bytes): void
  deleteAndNotify(key: Bytes): void
  notify(kind: EventClass, event: string, key: Bytes): void
}

/**
 * Expires single fields of a database's hashes (HEXPIRE). A primary removes expired fields. A replica only hides them until one of its own
 * clients writes to the hash.
 */
export class HashFieldExpiry {
  private readonly db: HashDatabase
  private readonly clock: Clock
  private readonly observer: KeyspaceObserver
  /** Keys of hashes that have fields with an expiry. */
  private readonly keys = new Set<Bytes>()

  constructor(db: HashDatabase, clock: Clock, observer: KeyspaceObserver) {
    this.db = db
    this.clock = clock
    this.observer = observer
  }

  /** How many hashes have fields with an expiry. */
  get hashCount(): number {
    return this.keys.size
  }

  /** The keys of those hashes. */
  hashKeys(): Iterable<Bytes> {
    return this.keys
  }

  /** Call when a key is gone, or has got a value without expiring fields. */
  forget(key: Bytes): void {
    if (this.keys.size > 0) this.keys.delete(key)
  }

  /** Remembers that the hash under this key has, or may have, fields with an expiry. */
  remember(key: Bytes): void {
    this.keys.add(key)
  }

  /** Call after setting the expiry of a field. */
  wasSet(key: Bytes): void {
    this.keys.add(key)
    this.db.touched(key)
  }

  /**
   * The hash as a reader sees it, without its expired fields; undefined if no field is left. A primary removes the expired fields. A replica
   * only hides them, because its primary will delete them, and so does a primary while clients are paused. Then this may be a copy.
   */
  liveHash(key: Bytes, hash: HashValue): ReadableHash | undefined {
    if (!this.db.onlyHidesExpired) return this.hashToChange(key, hash)
    const expired = this.expiredFields(hash)
    const live = expired.length === 0 ? hash : hash.without(expired)
    return live.size === 0 ? undefined : live
  }

  /**
   * The hash itself, for a command that may change it; undefined if no field is left. Its expired fields are removed even on a replica: what
   * clients write there differs from the primary's data anyway.
   */
  hashToChange(key: Bytes, hash: HashValue): HashValue | undefined {
    const expired = this.expiredFields(hash)
    if (expired.length > 0) this.removeFields(key, hash, expired)
    return hash.size === 0 ? undefined : hash
  }

  /** Removes expired fields from a limited number of hashes. The next round continues with the others. */
  expireSome(): void {
    let left = Math.min(HASHES_A_ROUND, this.keys.size)
    for (const key of this.keys) {
      if (left-- === 0) return
      // To the back of the queue, so that the next round starts with other hashes.
      this.keys.delete(key)
      const value = this.db.peek(key)
      if (!(value instanceof HashValue)) continue
      this.hashToChange(key, value)
      if (value.hasExpiringFields) this.keys.add(key)
    }
  }

  forgetAll(): void {
    this.keys.clear()
  }

  swapWith(other: HashFieldExpiry): void {
    exchangeMembers(this.keys, other.keys)
  }

  /** For the primary's stream, a field exists until the primary deletes it. */
  private expiredFields(hash: HashValue): readonly Bytes[] {
    return this.db.seesExpired ? [] : hash.expiredFields(this.clock.nowMs())
  }

  private removeFields(key: Bytes, hash: HashValue, expired: readonly Bytes[]): void {
    const { db } = this
    db.beforeChange(key)
    for (const field of expired) hash.delete(field)
    this.observer.fieldsExpired?.(key, expired)
    db.notify('hash', 'hexpired', key)
    if (hash.size > 0) db.touched(key)
    else db.deleteAndNotify(key)
  }
}
