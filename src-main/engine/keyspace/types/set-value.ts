import type { Bytes } from '../../../shared/bytes.ts'
import type { Random } from '../../ports/random.ts'
import { DEFAULT_ENCODING_LIMITS, type EncodingLimits } from '../encoding-limits.ts'
import { compareIntegerTexts, isIntegerText } from '../integer-text.ts'
import { elementAt, MemberSampler, SAMPLER_FROM_SIZE } from '../member-sampler.ts'
import { ScanBuckets } from '../scan-buckets.ts'

type SetEncoding = 'intset' | 'listpack' | 'hashtable'

/** A set of byte strings. Change it only through `add` and `delete`. */
export class SetValue {
  readonly type = 'set'
  /** Where the database's histogram of sizes has counted it. */
  sizeBin = 0
  readonly members: Set<Bytes> = new Set<Bytes>()
  private readonly limits: Readonly<EncodingLimits>
  /** A set only ever moves on to a later encoding. */
  private form: SetEncoding = 'intset'
  private sampler: MemberSampler | undefined
  private scanBuckets: ScanBuckets | undefined

  constructor(members: Iterable<Bytes> = [], limits: Readonly<EncodingLimits> = DEFAULT_ENCODING_LIMITS) {
    this.limits = limits
    for (const member of members) this.add(member)
  }

  get size(): number {
    return this.members.size
  }

  encoding(): SetEncoding {
    return this.form
  }

  copy(limits: Readonly<EncodingLimits>): SetValue {
    const copy = new SetValue([], limits)
    for (const member of this.members) copy.members.add(member)
    copy.form = this.form
    return copy
  }

  /** Chooses the encoding before `count` members are added, as if all of them were new (setTypeCreate, setTypeMaybeConvert). */
  expect(count: number, first: Bytes): void {
    const { setIntegers, setEntries } = this.limits
    if (this.members.size === 0 && (count > setIntegers || !isIntegerText(first))) this.form = 'listpack'
    if (count > (this.form === 'intset' ? setIntegers : setEntries)) this.form = 'hashtable'
  }

  has(member: Bytes): boolean {
    return this.members.has(member)
  }

  /** The members. An intset returns them in ascending order. */
  values(): Iterable<Bytes> {
    if (this.form !== 'intset') return this.members
    return [...this.members].sort(compareIntegerTexts)
  }

  /** Adds a member; true if it is new. */
  add(member: Bytes): boolean {
    if (this.form === 'intset' && !isIntegerText(member)) this.leaveIntset()
    const before = this.members.size
    this.members.add(member)
    if (this.members.size === before) return false
    if (this.form !== 'hashtable' && this.outgrows(member)) this.form = 'hashtable'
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
    if (this.form !== 'hashtable') return { next: 0, members: [...this.values()] }
    this.scanBuckets ??= new ScanBuckets(this.members, this.members.size)
    const members: Bytes[] = []
    const next = this.scanBuckets.collect(position, count, members)
    if (next === 0) this.scanBuckets = undefined
    return { next, members }
  }

  /** A listpack takes the integers over in ascending order, and keeps later members behind them. */
  private leaveIntset(): void {
    const { setEntries, setValueBytes } = this.limits
    const integers = this.members.size < setEntries ? [...this.values()] : undefined
    if (integers === undefined || integers.some(({ length }) => length > setValueBytes)) {
      this.form = 'hashtable'
      return
    }
    this.form = 'listpack'
    this.members.clear()
    for (const integer of integers) this.members.add(integer)
  }

  private outgrows(member: Bytes): boolean {
    const { setIntegers, setEntries, setValueBytes } = this.limits
    if (this.form === 'intset') return this.members.size > setIntegers
    return this.members.size > setEntries || member.length > setValueBytes
  }
}
