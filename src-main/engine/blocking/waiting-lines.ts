import type { Bytes } from '../../shared/bytes.ts'

/** Who waits for which key of which database, in order of arrival (redisDb's blocking_keys). */
export class WaitingLines<Waiter> {
  private readonly lines = new Map<number, Map<Bytes, Set<Waiter>>>()

  /** True while nobody waits. */
  get isEmpty(): boolean {
    return this.lines.size === 0
  }

  /** Adds a waiter at the end of each key's line. */
  join(waiter: Waiter, dbIndex: number, keys: readonly Bytes[]): void {
    const ofDatabase = this.lines.get(dbIndex) ?? new Map<Bytes, Set<Waiter>>()
    this.lines.set(dbIndex, ofDatabase)
    for (const key of keys) ofDatabase.set(key, (ofDatabase.get(key) ?? new Set()).add(waiter))
  }

  leave(waiter: Waiter, dbIndex: number, keys: readonly Bytes[]): void {
    const ofDatabase = this.lines.get(dbIndex)
    if (ofDatabase === undefined) return
    for (const key of keys) {
      const line = ofDatabase.get(key)
      line?.delete(waiter)
      if (line?.size === 0) ofDatabase.delete(key)
    }
    if (ofDatabase.size === 0) this.lines.delete(dbIndex)
  }

  /** The line of a key; undefined if nobody waits for it. Waiters that leave during iteration are skipped. */
  of(dbIndex: number, key: Bytes): ReadonlySet<Waiter> | undefined {
    return this.lines.get(dbIndex)?.get(key)
  }

  /** The keys of a database that somebody waits for. */
  keys(dbIndex: number): readonly Bytes[] {
    return [...(this.lines.get(dbIndex)?.keys() ?? [])]
  }
}
