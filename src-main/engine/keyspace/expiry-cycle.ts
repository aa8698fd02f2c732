import type { Bytes } from '../../shared/bytes.ts'
import { keySlot, SLOT_COUNT } from '../../shared/key-slot.ts'
import type { Clock } from '../ports/clock.ts'
import type { KeyExpiries } from './key-expiries.ts'

/** What is needed of the database that holds the keys. */
export interface ExpiringDatabase {
  readonly expiries: KeyExpiries
  hasExpired(slot: number, key: Bytes): boolean
  expire(slot: number, key: Bytes): void
}

/** What is left to check of a slot, because one round was not enough. */
interface Rest {
  /** The slot has other expiries after SWAPDB or a flush. Then the rest is worth nothing. */
  readonly expiries: ReadonlyMap<Bytes, unknown>
  readonly keys: Iterator<Bytes>
  count: number
}

/** Removes expired keys from a database, including those that nobody reads any more (activeExpireCycle). */
export class ExpiryCycle {
  private readonly db: ExpiringDatabase
  private readonly clock: Clock
  /** The next slot to check. */
  private cursor = 0
  private rest: Rest | undefined

  constructor(db: ExpiringDatabase, clock: Clock) {
    this.db = db
    this.clock = clock
  }

  /**
   * For a primary: continues round the slots and removes expired keys. Stops after the slot in which it has checked `limit` keys. Of a slot with
   * more keys than that, it checks only `limit`, and the next round continues there.
   * @returns how many keys were removed
   */
  expireSome(limit: number): number {
    const { expiries } = this.db
    if (expiries.count === 0) return 0
    let looked = 0
    let removed = 0
    for (let step = 0; step < SLOT_COUNT && looked < limit; step++) {
      const ofSlot = expiries.bySlot[this.cursor]
      if (ofSlot !== undefined) {
        looked += Math.min(limit, ofSlot.size)
        removed += this.expirePart(this.cursor, ofSlot, limit)
        if (this.rest !== undefined) return removed
      }
      this.cursor = (this.cursor + 1) % SLOT_COUNT
    }
    return removed
  }

  /**
   * For a writable replica: removes expired keys whose expiry its own clients set (expireSlaveKeys).
   * @returns how many keys were removed
   */
  expireOwn(): number {
    const { expiries } = this.db
    let removed = 0
    for (const key of expiries.own) {
      const slot = keySlot(key)
      const atMs = expiries.bySlot[slot]?.get(key)
      if (atMs !== undefined && atMs > this.clock.nowMs()) continue
      expiries.own.delete(key)
      if (atMs === undefined) continue
      this.db.expire(slot, key)
      removed++
    }
    return removed
  }

  private expirePart(slot: number, expiries: ReadonlyMap<Bytes, unknown>, limit: number): number {
    // Keys that come meanwhile wait for the next time round, or the other slots might never have their turn.
    const rest =
      this.rest?.expiries === expiries ? this.rest : { expiries, keys: expiries.keys(), count: expiries.size }
    let removed = 0
    for (let left = Math.min(limit, rest.count); left > 0; left--) {
      const { done, value: key } = rest.keys.next()
      if (done !== true && this.db.hasExpired(slot, key)) removed++
    }
    rest.count -= limit
    this.rest = rest.count > 0 ? rest : undefined
    return removed
  }
}
