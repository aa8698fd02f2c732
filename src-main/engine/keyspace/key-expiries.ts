import type { Bytes } from '../../shared/bytes.ts'
import { SLOT_COUNT } from '../../shared/key-slot.ts'
import { exchangeElements, exchangeMembers } from './exchange.ts'
import type { WideInteger } from './wide-integer.ts'

/** The expiry times of a database's keys, by slot, in Unix milliseconds. Keys without an expiry have no entry. */
export class KeyExpiries {
  /** How many keys have an expiry. */
  count = 0
  /** Keys whose expiry was set by clients of a writable replica. No primary will ever delete them (rememberSlaveKeyWithExpire). */
  readonly own = new Set<Bytes>()
  readonly bySlot = new Array<Map<Bytes, WideInteger> | undefined>(SLOT_COUNT).fill(undefined)

  set(slot: number, key: Bytes, atMs: WideInteger): void {
    const expiries = (this.bySlot[slot] ??= new Map())
    const before = expiries.size
    expiries.set(key, atMs)
    this.count += expiries.size - before
  }

  drop(slot: number, key: Bytes): void {
    const expiries = this.bySlot[slot]
    if (expiries === undefined || !expiries.delete(key)) return
    this.count--
    if (expiries.size === 0) this.bySlot[slot] = undefined
  }

  dropSlot(slot: number): void {
    this.count -= this.bySlot[slot]?.size ?? 0
    this.bySlot[slot] = undefined
  }

  /** Swaps all expiries with those of another database. */
  swapWith(other: KeyExpiries): void {
    exchangeElements(this.bySlot, other.bySlot)
    exchangeMembers(this.own, other.own)
    ;[this.count, other.count] = [other.count, this.count]
  }
}
