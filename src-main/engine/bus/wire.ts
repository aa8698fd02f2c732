import type { Bytes } from '../../shared/bytes.ts'

/** What happens on a connection. After `ended` there are no more events. */
export interface WireEvents {
  /** A dialled connection is open. */
  up(): void
  bytes(chunk: Bytes): void
  ended(why: 'refused' | 'ended'): void
}

/** One connection of the bus: a TCP socket, or a pair of queues between two nodes of one thread. */
export interface Wire {
  /** Empty while not connected. */
  readonly localIp: string
  readonly remoteIp: string
  /** Bytes that were written but have not been sent yet. */
  readonly waitingSizeBytes: number
  /** Sets who receives the events. Called once, before there can be any. */
  watch(events: WireEvents): void
  write(bytes: Bytes): void
  /** Closes the connection from this side, without another event here. */
  destroy(): void
}
