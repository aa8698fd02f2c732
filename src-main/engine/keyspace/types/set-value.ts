import type { Bytes } from '../../../shared/bytes.ts'
import type { Random } from '../../ports/random.ts'
import { DEFAULT_ENCODING_LIMITS, type EncodingLimits } from '../encoding-limits.ts'
import { compareIntegerTexts, isIntegerText } from '../integer-text.ts'
import { elementAt, MemberSampler, SAMPLER_FROM_SIZE } from '../member-sampler.ts'
import { ScanBuckets } from '../scan-buckets.ts'

/** A set of byte strings. Change it only through `add` and `delete`. */
export class SetValue {
  readonly type = 'set'
  readonly members: Set<Bytes> = new Set<Bytes>()
  private readonly limits: Readonly<EncodingLimits>
  /** Whether the set has only ever held integers, and not too many. Once false, it stays false. */
  private compact = true
  private sampler: MemberSampler | undefined
  private scanBuckets: ScanBuckets | undefined

  constructor(members: Iterable<Bytes> = [], limits: Readonly<EncodingLimits> = DEFAULT_ENCODING_LIMITS) {
    this.limits = limits
    for (const member of members) this.add(member)
  }

  get size(): number {
    return this.members.size
  }

  encoding(): 'intset' | 'hashtable' {
    return this.compact ? 'intset' : 'hashtable'
  }

  has(member: Bytes): boolean {
    return this.members.has(member)
  }

  /** The members. A compact set returns them in ascending order, like Redis's intset. */
  values(): Iterable<Bytes> {
    if (!this.compact) return this.members
    return [...this.members].sort(compareIntegerTexts)
  }

  /** Adds a member; true if it is new. */
  add(member: Bytes): boolean {
    const before = this.members.size
    this.members.add(member)
    if (this.members.size === before) return false
    if (this.compact && (this.members.size > this.limits.setIntegers || !isIntegerText(member))) this.compact = false
    this.sampler?.add(member)
    this.scanBuckets?.add(member)
    return true
  }

  /** Removes a member; true if it existed. */
  delete(member: Bytes): boolean {
    if (!this.members.delete(member)) return false
    this.sampler?.remove(member)
    this.scanBuckets?.remove(member)
    return true
  }

  /** A random member, with equal chances for all. The set must not be empty. */
  randomMember(random: Random): Bytes {
    if (this.members.size < SAMPLER_FROM_SIZE) return elementAt(this.members, random.below(this.members.size))
    this.sampler ??= new MemberSampler(this.members)
    return this.sampler.pick(random)
  }

  /** Returns at least `count` members from a scan position on (fewer only at the end); 0 is the start. A compact set is returned whole. */
  scan(position: number, count: number): { next: number; members: Bytes[] } {
    if (this.compact) return { next: 0, members: [...this.values()] }
    this.scanBuckets ??= new ScanBuckets(this.members, this.members.size)
    const members: Bytes[] = []
    const next = this.scanBuckets.collect(position, count, members)
    if (next === 0) this.scanBuckets = undefined
    return { next, members }
  }
}
