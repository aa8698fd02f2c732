import type { Bytes } from '../../shared/bytes.ts'
import { keyBytes, valueBytes } from './footprint.ts'
import type { Value } from './value.ts'

/** How many elements of an aggregate are measured after each change. The rest is assumed to be similar, as in MEMORY USAGE. */
const SAMPLES = 5

/**
 * The memory that the keys of one database take, updated with every change while `maxmemory` is set. Sizes are estimates, because V8 can't tell
 * which node of the process owns what. An aggregate's last size is remembered, so that exactly what was added for it is subtracted again.
 */
export class MemoryAccount {
  /** Estimated bytes of all keys and values, without expiries. */
  bytes = 0
  private readonly sizes = new WeakMap<object, number>()

  added(key: Bytes, value: Value): void {
    this.bytes += keyBytes(key) + this.measured(value)
  }

  /** Call when a value is stored under a key; `before` is the value it replaces, if any. */
  put(key: Bytes, value: Value, before: Value | undefined): void {
    this.bytes += before === undefined ? keyBytes(key) : -this.known(before)
    this.bytes += this.measured(value)
  }

  removed(key: Bytes, value: Value): void {
    this.bytes -= keyBytes(key) + this.known(value)
  }

  /** Call after a value has been changed in place. */
  changed(value: Value | undefined): void {
    if (value === undefined || typeof value === 'string') return
    this.bytes -= this.known(value)
    this.bytes += this.measured(value)
  }

  private measured(value: Value): number {
    const size = valueBytes(value, SAMPLES)
    if (typeof value !== 'string') this.sizes.set(value, size)
    return size
  }

  private known(value: Value): number {
    return typeof value === 'string' ? valueBytes(value, SAMPLES) : (this.sizes.get(value) ?? 0)
  }
}
