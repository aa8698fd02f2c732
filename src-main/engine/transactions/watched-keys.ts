import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'

/** The keys that clients WATCH. A change to one of them makes the watchers' transactions fail (multi.c). */
export class WatchedKeys {
  /** The watchers of each key, by database index. */
  private readonly watchers = new Map<number, Map<Bytes, Set<Client>>>()

  /** True while no key is watched. Then changes need no further check. */
  get isEmpty(): boolean {
    return this.watchers.size === 0
  }

  get keyCount(): number {
    return [...this.watchers.values()].reduce((sum, { size }) => sum + size, 0)
  }

  watch(client: Client, dbIndex: number, key: Bytes): void {
    const ofDatabase = this.watchers.get(dbIndex) ?? new Map<Bytes, Set<Client>>()
    this.watchers.set(dbIndex, ofDatabase)
    ofDatabase.set(key, (ofDatabase.get(key) ?? new Set()).add(client))
    client.watched.set(dbIndex, (client.watched.get(dbIndex) ?? new Set()).add(key))
  }

  /** Removes all of a client's watched keys and clears its mark: for UNWATCH, EXEC, DISCARD, RESET and disconnection. */
  unwatch(client: Client): void {
    for (const [dbIndex, keys] of client.watched) for (const key of keys) this.drop(client, dbIndex, key)
    client.watched.clear()
    client.isWatchDirty = false
  }

  /** A key's value or expiry changed (touchWatchedKey). */
  touched(dbIndex: number, key: Bytes): void {
    const clients = this.watchers.get(dbIndex)?.get(key)
    if (clients !== undefined) for (const client of clients) client.isWatchDirty = true
  }

  /**
   * A database is about to be emptied or replaced. A watched key counts as changed if it `exists` before or after.
   * Must be called before the change.
   */
  flushed(dbIndex: number, exists: (key: Bytes) => boolean): void {
    for (const [key, clients] of this.watchers.get(dbIndex) ?? []) {
      if (exists(key)) for (const client of clients) client.isWatchDirty = true
    }
  }

  private drop(client: Client, dbIndex: number, key: Bytes): void {
    const ofDatabase = this.watchers.get(dbIndex)
    const clients = ofDatabase?.get(key)
    if (ofDatabase === undefined || clients === undefined) return
    clients.delete(client)
    if (clients.size === 0) ofDatabase.delete(key)
    if (ofDatabase.size === 0) this.watchers.delete(dbIndex)
  }
}
