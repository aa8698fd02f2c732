import type { Bytes } from '../../../../shared/bytes.ts'
import type { WideInteger } from '../../wide-integer.ts'
import { IdIndex } from './id-index.ts'
import type { StreamId } from './stream-id.ts'

/** An entry that was delivered to a consumer and not yet acknowledged (streamNACK). */
export interface PendingEntry {
  readonly id: StreamId
  consumer: Consumer
  /** Unix milliseconds. */
  deliveredAtMs: number
  deliveryCount: WideInteger
}

export class Consumer {
  readonly name: Bytes
  /** When a command last named this consumer (Unix ms). */
  seenAtMs: number
  /** When it last got an entry (Unix ms); -1 if it never did. */
  activeAtMs = -1
  readonly pending = new IdIndex<PendingEntry>()

  constructor(name: Bytes, seenAtMs: number) {
    this.name = name
    this.seenAtMs = seenAtMs
  }
}

/** A consumer group of a stream: how far it has read, and which entries are pending for whom (streamCG). */
export class ConsumerGroup {
  readonly name: Bytes
  lastId: StreamId
  /** How many entries were ever added to the stream up to `lastId`; undefined if that can't be known. */
  entriesRead: WideInteger | undefined
  readonly pending = new IdIndex<PendingEntry>()
  readonly consumers = new Map<Bytes, Consumer>()

  constructor(name: Bytes, lastId: StreamId, entriesRead: WideInteger | undefined) {
    this.name = name
    this.lastId = lastId
    this.entriesRead = entriesRead
  }

  copy(): ConsumerGroup {
    const copy = new ConsumerGroup(this.name, this.lastId, this.entriesRead)
    for (const { name, seenAtMs, activeAtMs } of this.consumers.values())
      copy.createConsumer(name, seenAtMs).activeAtMs = activeAtMs
    for (const { consumer, ...entry } of this.pending)
      copy.addPending({ ...entry, consumer: copy.consumers.get(consumer.name)! })
    return copy
  }

  /** The consumers in the order in which Redis lists them: by the bytes of their names. */
  sortedConsumers(): Consumer[] {
    return [...this.consumers.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
  }

  createConsumer(name: Bytes, nowMs: number): Consumer {
    const consumer = new Consumer(name, nowMs)
    this.consumers.set(name, consumer)
    return consumer
  }

  /** Removes a consumer and its pending entries. Returns how many were pending, or undefined if there is no such consumer. */
  deleteConsumer(name: Bytes): number | undefined {
    const consumer = this.consumers.get(name)
    if (consumer === undefined) return undefined
    for (const { id } of consumer.pending) this.pending.delete(id)
    this.consumers.delete(name)
    return consumer.pending.size
  }

  /** Adds a pending entry; false if its id is already pending. */
  addPending(entry: PendingEntry): boolean {
    if (!this.pending.add(entry)) return false
    entry.consumer.pending.add(entry)
    return true
  }

  /**
   * Records that a consumer was given an entry. The entry may already be pending, if XGROUP SETID has moved the group back. It then counts
   * as delivered for the first time.
   */
  deliver(id: StreamId, consumer: Consumer, nowMs: number): PendingEntry {
    consumer.activeAtMs = nowMs
    const fresh: PendingEntry = { id, consumer, deliveredAtMs: nowMs, deliveryCount: 1 }
    if (this.addPending(fresh)) return fresh
    const entry = this.pending.get(id)!
    this.assign(entry, consumer)
    entry.deliveredAtMs = nowMs
    entry.deliveryCount = 1
    return entry
  }

  /** Moves a pending entry to another consumer. */
  assign(entry: PendingEntry, consumer: Consumer): void {
    if (entry.consumer === consumer) return
    entry.consumer.pending.delete(entry.id)
    entry.consumer = consumer
    consumer.pending.add(entry)
  }

  /** Removes an entry from the pending ones; true if it was pending. */
  acknowledge(id: StreamId): boolean {
    const entry = this.pending.delete(id)
    entry?.consumer.pending.delete(id)
    return entry !== undefined
  }
}
