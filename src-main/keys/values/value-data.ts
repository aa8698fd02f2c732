import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import type { Shown, TypedValue } from '../formats/format-data.ts'

/* Names of keys, fields, members, groups and consumers are written by `exactText`. */

export type CollectionType = 'hash' | 'list' | 'set' | 'zset' | 'stream' | 'array' | 'vectorset'

/** A fact is undefined if the server doesn't tell it to this user. */
export interface KeyHead {
  /** As TYPE says it: `none` if there is no such key. */
  readonly type: string
  readonly encoding: string | undefined
  /** Undefined without cluster mode. */
  readonly slot: number | undefined
  readonly node: NodeLabel
  readonly memoryBytes: number | undefined
  /** The bytes of a string, or the members of a collection. */
  readonly length: number | undefined
  /** -1 if it never expires. */
  readonly ttlMs: number | undefined
  /** Of a vector set. */
  readonly vectors?: { readonly dimensionCount: number; readonly quantization: string } | undefined
}

/** Where a value is in its key. */
export type Place =
  | { readonly type: 'string' }
  | { readonly type: 'ReJSON-RL' }
  | { readonly type: 'hash' | 'set' | 'zset'; readonly name: string }
  | { readonly type: 'list'; readonly index: number }
  | { readonly type: 'stream'; readonly id: string; readonly fieldIndex: number }
  /** The index may be too large for a number. */
  | { readonly type: 'array'; readonly index: string }
  /** An element's attributes. */
  | { readonly type: 'vectorset'; readonly name: string }

export interface MemberRow {
  /** Undefined if the name is too long to be sent, so that the member can't be opened. */
  readonly place: Place | undefined
  /** The start of the field or member; the index or the id. */
  readonly label: string
  /** The start of the value or of the entry's fields; the score. */
  readonly preview: string
  readonly sizeBytes: number
  /** Of a list's item or a hash's value, as `OpenedValue` has it. Undefined for one that was too long to be read whole. */
  readonly version?: string | undefined
  /** Of a hash's field that expires. */
  readonly ttlMs?: number | undefined
  /** Of a sorted set's member, if the scores on its page may all be those of GEOADD. */
  readonly position?: { readonly longitude: number; readonly latitude: number } | undefined
}

export interface VectorElement {
  /** The first ones, as the server rebuilds them from what it has stored. */
  readonly components: readonly string[]
  /** With their similarity, from 0 to 1. */
  readonly neighbours: readonly { readonly name: string; readonly score: string }[]
}

export interface MemberPage {
  readonly rows: readonly MemberRow[]
  /** The cursor of the next page. A search may have one although it has found nothing yet. */
  readonly next: string | undefined
  /** The server can't list this value in order, so the rows are drawn at random. */
  readonly isSample?: boolean | undefined
}

export interface OpenedValue extends Shown {
  readonly sizeBytes: number
  /** An edit names the version that it started from. Empty for a long string, which is not edited. */
  readonly version: string
  readonly canBeSaved: boolean
  /** Whether `values.beginEdit` takes it, by its size and its formats. */
  readonly canBeEdited: boolean
  readonly score?: string | undefined
  /** Of a hash's field: -1 if it never expires, undefined if the server has no expiry of fields. */
  readonly ttlMs?: number | undefined
  /** The first ones of a stream's entry. */
  readonly fieldNames?: readonly string[] | undefined
}

export interface ValuePiece {
  readonly base64: string
  /** Of the whole value, after this piece was read. */
  readonly sizeBytes: number
  readonly version: string
}

export interface StreamGroup {
  readonly name: string
  readonly consumerCount: number
  readonly pendingCount: number
  readonly lastDeliveredId: string
  /** Undefined where the server can't tell, as after entries were deleted. */
  readonly lag: number | undefined
}

export interface StreamGroups {
  /** The first ones. */
  readonly groups: readonly StreamGroup[]
  readonly groupCount: number
}

export interface GroupDetail {
  /** Those with the most pending entries. */
  readonly consumers: readonly { readonly name: string; readonly pendingCount: number; readonly idleMs: number }[]
  readonly consumerCount: number
  readonly pending: readonly {
    readonly id: string
    readonly consumer: string
    readonly idleMs: number
    readonly deliveryCount: number
  }[]
  readonly next: string | undefined
}

export type NewMember =
  | { readonly type: 'string' | 'set'; readonly value: TypedValue }
  | { readonly type: 'hash'; readonly name: string; readonly value: TypedValue }
  | { readonly type: 'list'; readonly end: 'head' | 'tail'; readonly value: TypedValue }
  | { readonly type: 'zset'; readonly score: string; readonly value: TypedValue }
  | {
      readonly type: 'stream'
      readonly id: string
      readonly fields: { readonly name: string; readonly value: TypedValue }[]
    }

/** An id may be `$`, the stream's last one. */
export type StreamEdit =
  | {
      readonly kind: 'acknowledge'
      readonly group: string
      readonly id: string
      readonly seenConsumer?: string | undefined
    }
  | { readonly kind: 'createGroup'; readonly group: string; readonly id: string }
  | { readonly kind: 'moveGroup'; readonly group: string; readonly id: string; readonly seenId: string }
  /** Only while it has no more pending entries than were seen. */
  | { readonly kind: 'destroyGroup'; readonly group: string; readonly seenPendingCount: number }
  /** Only one without pending entries, which would be dropped with it. */
  | { readonly kind: 'removeConsumer'; readonly group: string; readonly consumer: string }
  /** Only while the entry has not been delivered again since it was seen. */
  | {
      readonly kind: 'claim'
      readonly group: string
      readonly id: string
      readonly seenIdleMs: number
      readonly seenConsumer?: string | undefined
      readonly consumer: string
    }
  /** By length, it deletes no more entries than it would have at the length that was seen. */
  | {
      readonly kind: 'trim'
      readonly by: 'MAXLEN' | 'MINID'
      readonly threshold: string
      readonly seenLength?: number | undefined
    }

export type Edit =
  | StreamEdit
  | { readonly kind: 'create'; readonly member: NewMember; readonly ttlMs?: number | undefined }
  | { readonly kind: 'add'; readonly member: NewMember }
  | { readonly kind: 'change'; readonly place: Place; readonly version: string; readonly value: TypedValue }
  | {
      readonly kind: 'remove'
      readonly place: Place
      readonly version: string
      readonly seenScore?: string | undefined
    }
  | { readonly kind: 'score'; readonly name: string; readonly seenScore: string; readonly score: string }
  /** Without a time, the key or its field never expires. */
  | { readonly kind: 'expire'; readonly field?: string | undefined; readonly ttlMs?: number | undefined }
  | { readonly kind: 'rename'; readonly to: string }
  | { readonly kind: 'duplicate'; readonly to: string }
  | { readonly kind: 'delete' }

/**
 * After `changed`, `exists` and `gone`, nothing was written. `unknown`: the answer was lost. `unconfirmed`: it was written, but to a
 * server that may no longer be the primary. `both`: a rename has made its copy, but has left the old key. The last two are for users
 * who may run neither scripts nor transactions. `raced`: the key changed between the check and the write. `partial`: of several writes,
 * only the first is known to have run. `lacking`: the duplicate of a stream lacks some of its state.
 */
export type EditOutcome =
  | 'done'
  | 'changed'
  | 'exists'
  | 'gone'
  | 'unknown'
  | 'unconfirmed'
  | 'both'
  | 'raced'
  | 'partial'
  | 'lacking'
  | 'outlives'
