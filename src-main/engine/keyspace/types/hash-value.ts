import type { Bytes } from '../../../shared/bytes.ts'
import type { Random } from '../../ports/random.ts'
import { DEFAULT_ENCODING_LIMITS, type EncodingLimits } from '../encoding-limits.ts'
import { elementAt, MemberSampler, SAMPLER_FROM_SIZE } from '../member-sampler.ts'
import { ScanBuckets } from '../scan-buckets.ts'

/** The latest possible expiry of a field, in Unix milliseconds (HFE_MAX_ABS_TIME_MSEC of Redis 7.4): the year 4199. */
export const LATEST_FIELD_EXPIRY_MS = 2 ** 46 - 1

const NO_EXPIRIES: ReadonlyMap<Bytes, number> = new Map()

/** A hash: fields with values, in the order in which the fields were first set. Change it only through its methods. */
export class HashValue {
  readonly type = 'hash'
  /** Where the database's histogram of sizes has counted it. */
  sizeBin = 0
  readonly fields: Map<Bytes, Bytes> = new Map<Bytes, Bytes>()
  private readonly limits: Readonly<EncodingLimits>
  /** Once a hash has outgrown the compact encoding, it never returns to it. */
  private compact = true
  /** A command was about to give a field an expiry. The encoding shows that for good. */
  private hasRoomForExpiries = false
  private sampler: MemberSampler | undefined
  private scanBuckets: ScanBuckets | undefined
  /** The expiry of each field that has one (Unix ms); undefined if no field has one. */
  private expiries: Map<Bytes, number> | undefined
  /** No field expires before this time. */
  private earliestMs = Infinity

  constructor(
    entries: Iterable<readonly [Bytes, Bytes]> = [],
    limits: Readonly<EncodingLimits> = DEFAULT_ENCODING_LIMITS,
  ) {
    this.limits = limits
    for (const [field, value] of entries) this.set(field, value)
  }

  get size(): number {
    return this.fields.size
  }

  encoding(): 'listpack' | 'listpackex' | 'hashtable' {
    if (!this.compact) return 'hashtable'
    return this.hasRoomForExpiries ? 'listpackex' : 'listpack'
  }

  /** Call before a command changes expiries of fields, even if it then changes none (hashTypeSetExInit). */
  expectExpiries(): void {
    this.hasRoomForExpiries = true
  }

  get(field: Bytes): Bytes | undefined {
    return this.fields.get(field)
  }

  has(field: Bytes): boolean {
    return this.fields.has(field)
  }

  /** Sets a field and clears its expiry unless `keepExpiry` is set; true if the field is new. */
  set(field: Bytes, value: Bytes, keepExpiry = false): boolean {
    if (!keepExpiry) this.setExpiry(field, undefined)
    const before = this.fields.size
    this.fields.set(field, value)
    const isNew = this.fields.size > before
    if (this.compact && this.outgrows(field, value)) this.compact = false
    if (isNew) {
      this.sampler?.add(field)
      this.scanBuckets?.add(field)
    }
    return isNew
  }

  /** Removes a field; true if it existed. */
  delete(field: Bytes): boolean {
    if (!this.fields.delete(field)) return false
    this.setExpiry(field, undefined)
    this.sampler?.remove(field)
    this.scanBuckets?.remove(field)
    return true
  }

  /** Whether any field has an expiry. */
  get hasExpiringFields(): boolean {
    return this.expiries !== undefined
  }

  /** When a field expires (Unix ms); undefined if it has no expiry. */
  expiresAtMs(field: Bytes): number | undefined {
    return this.expiries?.get(field)
  }

  /** Sets the expiry of an existing field; undefined clears it. */
  setExpiry(field: Bytes, atMs: number | undefined): void {
    if (atMs === undefined) {
      if (this.expiries?.delete(field) === true && this.expiries.size === 0) this.expiries = undefined
      return
    }
    this.hasRoomForExpiries = true
    this.expiries ??= new Map()
    this.expiries.set(field, atMs)
    this.earliestMs = Math.min(this.earliestMs, atMs)
  }

  /** All fields that have an expiry, with the time. */
  expiringFields(): ReadonlyMap<Bytes, number> {
    return this.expiries ?? NO_EXPIRIES
  }

  /** The expired fields. Costs only a comparison until the first field expires. */
  expiredFields(nowMs: number): readonly Bytes[] {
    if (this.expiries === undefined || nowMs < this.earliestMs) return []
    const expired: Bytes[] = []
    this.earliestMs = Infinity
    for (const [field, atMs] of this.expiries) {
      if (atMs <= nowMs) expired.push(field)
      // Expired fields count too, until the owner has removed them.
      this.earliestMs = Math.min(this.earliestMs, atMs)
    }
    return expired
  }

  /** A copy without some of the fields. */
  without(fields: readonly Bytes[]): HashValue {
    const copy = this.copy(this.limits)
    for (const field of fields) copy.delete(field)
    return copy
  }

  /** A copy that includes the expiries of the fields. */
  copy(limits: Readonly<EncodingLimits>): HashValue {
    const copy = new HashValue(this.fields, limits)
    for (const [field, atMs] of this.expiringFields()) copy.setExpiry(field, atMs)
    copy.compact = this.compact
    copy.hasRoomForExpiries = this.hasRoomForExpiries
    return copy
  }

  /** A random field, with equal chances for all. The hash must not be empty. */
  randomField(random: Random): Bytes {
    if (this.fields.size < SAMPLER_FROM_SIZE) return elementAt(this.fields.keys(), random.below(this.fields.size))
    this.sampler ??= new MemberSampler(this.fields.keys())
    return this.sampler.pick(random)
  }

  /** Returns at least `count` fields from a scan position on (fewer only at the end); 0 is the start. A compact hash is returned whole. */
  scan(position: number, count: number): { next: number; members: Bytes[] } {
    if (this.compact) return { next: 0, members: [...this.fields.keys()] }
    this.scanBuckets ??= new ScanBuckets(this.fields.keys(), this.fields.size)
    const members: Bytes[] = []
    const next = this.scanBuckets.collect(position, count, members)
    if (next === 0) this.scanBuckets = undefined
    return { next, members }
  }

  private outgrows(field: Bytes, value: Bytes): boolean {
    const { hashEntries, hashValueBytes } = this.limits
    return this.fields.size > hashEntries || field.length > hashValueBytes || value.length > hashValueBytes
  }
}

/** A hash that may be a copy, in which a change would be lost. */
export type ReadableHash = Omit<HashValue, 'set' | 'delete' | 'setExpiry'>
