import { createHash, type Hash, hash } from 'node:crypto'
import { keyHash } from '../../engine/keyspace/key-hash.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { greatest } from '../../shared/extremes.ts'
import type { StreamState, Value } from './piece.ts'

export const MAX_EXPIRING_FIELDS = 1_000_000
/** An expiry is worked out when its reply has arrived, so it is a little late. */
const EXPIRY_SLACK_MS = 1000
/** What has less time left may be gone from a copy. */
export const ABOUT_TO_EXPIRE_MS = 2000
const HASH_BITS = 64n

/** In what two values differ. `unknown`: in nothing, unless in the expiries of fields, which are too many to keep. */
export type Unlikeness = 'content' | 'last-id' | 'groups' | 'pending' | 'field-expiries' | 'unknown'

/** Tells whether two readings of a value found the same, however each was cut into pieces, and in whatever order a scan gave the members. */
export class Digest {
  /** Of elements, or of the bytes of a string. */
  count = 0
  #sum = 0n
  #text: Hash | undefined
  #stream: Readonly<Record<'last-id' | 'groups' | 'pending', string | bigint>> | undefined
  /** When each field that can expire does so, by its hash. */
  readonly #expiring = new Map<bigint, number>()

  get hasExpiringFields(): boolean {
    return this.#expiring.size > 0
  }

  /** How many of its fields have expired by now. */
  get expiredCount(): number {
    const nowMs = Date.now()
    return [...this.#expiring.values()].filter((expiresAtMs) => expiresAtMs <= nowMs + EXPIRY_SLACK_MS).length
  }

  /** When the last field goes, and the key with it. */
  get endsAtMs(): number {
    if (this.#sum !== 0n || !this.hasExpiringFields) return Infinity
    return greatest(this.#expiring.values())
  }

  add(value: Value): void {
    if ('bytes' in value) this.#addBytes(value.bytes)
    else if ('members' in value)
      for (const member of value.members) this.#addElement([value.form === 'list' ? String(this.count) : '', member])
    else if (value.form === 'zset')
      for (const [member, score] of value.scored) this.#addElement([plainScore(score), member])
    else if (value.form === 'hash')
      for (const [name, content, expiresAtMs] of value.fields) this.#addField(name, content, expiresAtMs)
    else if (value.form === 'stream') {
      for (const [id, pairs] of value.entries) this.#addElement([id, ...pairs])
      if (value.state !== undefined) this.#addState(value.state)
    }
  }

  /** A field that has expired since this reading is no change. */
  equals(later: Digest): boolean {
    const dueMs = Date.now() + EXPIRY_SLACK_MS
    const isKept = ([field, expiresAtMs]: [bigint, number]): boolean =>
      later.#expiring.has(field) || expiresAtMs <= dueMs
    if (this.#isFull) return this.#totalAfter(-Infinity, later) === later.#totalAfter(-Infinity, this)
    return (
      this.#lastingSum === later.#lastingSum &&
      [...this.#expiring].every(isKept) &&
      [...later.#expiring.keys()].every((field) => this.#expiring.has(field))
    )
  }

  /** Compares it with a copy. Fields may expire up to `toleranceMs` apart. @returns undefined if they are alike */
  unlike(other: Digest, toleranceMs: number): Unlikeness | undefined {
    const dueMs = Date.now() + ABOUT_TO_EXPIRE_MS
    const isFull = this.#isFull || other.#isFull
    const isSame =
      this.#totalAfter(-Infinity, other) === other.#totalAfter(-Infinity, this) ||
      this.#totalAfter(dueMs, other) === other.#totalAfter(dueMs, this)
    if (!isSame) return 'content'
    if (isFull) return 'unknown'
    const hasOtherExpiry = (one: Digest, copy: Digest): boolean =>
      [...one.#expiring].some(([field, atMs]) => {
        const copyAtMs = copy.#expiring.get(field)
        return copyAtMs === undefined ? atMs > dueMs : Math.abs(atMs - copyAtMs) > toleranceMs
      })
    if (hasOtherExpiry(this, other) || hasOtherExpiry(other, this)) return 'field-expiries'
    if (this.#totalAfter(dueMs, other) !== other.#totalAfter(dueMs, this)) return 'field-expiries'
    return (['last-id', 'groups', 'pending'] as const).find((part) => this.#stream?.[part] !== other.#stream?.[part])
  }

  get #isFull(): boolean {
    return this.#expiring.size >= MAX_EXPIRING_FIELDS
  }

  get #lastingSum(): bigint {
    return this.#sum + (this.#text?.copy().digest().readBigUInt64BE() ?? 0n)
  }

  /** Without the fields that are due by then and don't expire in the other. */
  #totalAfter(dueMs: number, other: Digest): bigint {
    const names = new Set(Array.from(other.#expiring.keys(), (field) => field >> HASH_BITS))
    let total = this.#lastingSum
    for (const [field, atMs] of this.#expiring) if (atMs > dueMs || names.has(field >> HASH_BITS)) total += field
    return total
  }

  #addBytes(bytes: Bytes): void {
    this.count += bytes.length
    ;(this.#text ??= createHash('sha256')).update(bytes, 'latin1')
  }

  #addElement(words: readonly Bytes[]): void {
    this.count++
    this.#sum += hashOf(words)
  }

  /** The upper bits tell its name, so that a field with another value is not taken for one that has gone. */
  #addField(name: Bytes, content: Bytes, expiresAtMs: number | undefined): void {
    const field = (BigInt(keyHash(name) >>> 0) << HASH_BITS) | hashOf([name, content])
    this.count++
    if (expiresAtMs === undefined || this.#isFull) this.#sum += field
    else this.#expiring.set(field, expiresAtMs)
  }

  /** Times and the counters that older servers lack are left out. */
  #addState({ lastId, groups }: StreamState): void {
    const stream = { 'last-id': lastId, groups: 0n, pending: 0n }
    for (const { name, lastId: readId, consumers, pending } of groups) {
      stream.groups += hashOf([name, readId, ...consumers.toSorted()])
      for (const [id, consumer, , deliveryCount] of pending)
        stream.pending += hashOf([name, id, consumer, deliveryCount])
    }
    this.#stream = stream
  }
}

function hashOf(words: readonly Bytes[]): bigint {
  let text = ''
  for (const word of words) text += `${word.length}:${word}`
  return hash('sha256', text, 'buffer').readBigUInt64BE()
}

/** Servers print one number in several ways. */
function plainScore(score: string): string {
  return Number.isFinite(Number(score)) ? String(Number(score)) : score
}
