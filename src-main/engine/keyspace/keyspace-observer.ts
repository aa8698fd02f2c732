import type { Bytes } from '../../shared/bytes.ts'
import type { EventClass } from './event-class.ts'

/** Learns what happens in a database. */
export interface KeyspaceObserver {
  /** A key event for keyspace notifications. Called only while `notifies` is set. */
  event?(kind: EventClass, event: string, key: Bytes): void
  /** A key expired and was removed. Replicas need the DEL (expire.c, propagateDeletion). */
  expired(key: Bytes): void
  /** Fields of a hash expired and were removed. Replicas need the HDEL. */
  fieldsExpired?(key: Bytes, fields: readonly Bytes[]): void
  /** A slot is about to change. A snapshot under way must write it out first. */
  beforeWrite?(slot: number): void
  /** The value or expiry of a key changed. Matters to WATCH, tracking, blocked clients and keyspace events. */
  changed?(key: Bytes): void
  /** Something other than a key's value changed. It must reach replicas, but WATCH doesn't notice it. */
  noted?(): void
}
