import type { Bytes } from '../../shared/bytes.ts'

/*
 * Exports hold elements, not dumps: servers refuse dumps of other kinds and newer versions, and a dump can't be read in
 * pieces.
 */

export type Field = readonly [name: Bytes, value: Bytes, expiresAtMs?: number]
export type StreamEntry = readonly [id: string, fieldsAndValues: readonly Bytes[]]

/** An entry that XNACK has released has the consumer `''` and the time 0. Its count may be too large for a number. */
export type PendingEntry = readonly [id: string, consumer: Bytes, deliveredAtMs: number, deliveryCount: string]

export interface StreamGroup {
  readonly name: Bytes
  readonly lastId: string
  readonly entriesRead?: string | undefined
  readonly consumers: readonly Bytes[]
  readonly pending: readonly PendingEntry[]
}

/** What a stream has beside its entries. Servers know the two counters from Redis 7 on. */
export interface StreamState {
  readonly lastId: string
  readonly entriesAdded?: string | undefined
  readonly maxDeletedId?: string | undefined
  /** What XCFGSET has set, from Redis 8.6 on. */
  readonly idmp?: { readonly durationS: string; readonly maxSize: string } | undefined
  /** Ids that XADD IDMP remembers. No command reads them. */
  readonly idmpIdCount?: number | undefined
  readonly groups: readonly StreamGroup[]
}

/** All but `dump` can be written to any kind and version of server, except for what that server doesn't have, such as fields that expire. */
export type Value =
  | { readonly form: 'string' | 'dump'; readonly bytes: Bytes }
  | { readonly form: 'list' | 'set'; readonly members: readonly Bytes[] }
  | { readonly form: 'hash'; readonly fields: readonly Field[] }
  | { readonly form: 'zset'; readonly scored: readonly (readonly [member: Bytes, score: string])[] }
  | { readonly form: 'stream'; readonly entries: readonly StreamEntry[]; readonly state?: StreamState | undefined }

/** A key with its value, or with a part of a large one. */
export interface Piece {
  readonly key: Bytes
  /** As TYPE answers. */
  readonly type: string
  readonly value: Value
  /** By this machine's clock, so that the clocks of servers don't matter. */
  readonly expiresAtMs: number | undefined
  /** Counts from 1. */
  readonly part: number
  readonly hasMore: boolean
}

/** About the size of a part, and of all that is asked of a node at once. */
export const PIECE_BYTES = 256 * 1024

/** A server's highest expiry is rounded up, as a number, to one that it refuses. */
export const LATEST_EXPIRY_MS = 2 ** 63 - 2 ** 40

export function isWhole({ part, hasMore }: Piece): boolean {
  return part === 1 && !hasMore
}

export function hasExpired({ expiresAtMs = Infinity }: Piece): boolean {
  return expiresAtMs <= Date.now()
}

export function fieldExpiriesOf(value: Value): number[] {
  return value.form === 'hash' ? value.fields.flatMap(([, , expiresAtMs]) => expiresAtMs ?? []) : []
}

export function pairsOf(flat: readonly Bytes[]): [Bytes, Bytes][] {
  return Array.from({ length: flat.length >> 1 }, (_, index) => [flat[2 * index]!, flat[2 * index + 1]!])
}
