import type { Bytes } from '../../../shared/bytes.ts'
import { DEFAULT_ENCODING_LIMITS, type EncodingLimits } from '../encoding-limits.ts'
import { ScanBuckets } from '../scan-buckets.ts'
import { ScoreIndex, type EntryVisitor } from './score-index.ts'

/** A sorted set: members with a double as score, ordered by score and then by bytes. Change it only through `add` and `delete`. */
export class SortedSetValue {
  readonly type = 'zset'
  /** Where the database's histogram of sizes has counted it. */
  sizeBin = 0
  readonly scores = new Map<Bytes, number>()
  private readonly index = new ScoreIndex()
  private readonly limits: Readonly<EncodingLimits>
  /** Once a set has outgrown the compact encoding, it never returns to it. */
  private compact = true
  private scanBuckets: ScanBuckets | undefined

  constructor(
    entries: Iterable<readonly [Bytes, number]> = [],
    limits: Readonly<EncodingLimits> = DEFAULT_ENCODING_LIMITS,
  ) {
    this.limits = limits
    for (const [member, score] of entries) this.add(member, score)
  }

  get size(): number {
    return this.scores.size
  }

  encoding(): 'listpack' | 'skiplist' {
    return this.compact ? 'listpack' : 'skiplist'
  }

  score(member: Bytes): number | undefined {
    return this.scores.get(member)
  }

  /** Adds a member or changes its score; true if it is new. A caller that knows the member's present score passes it as `before`. */
  add(member: Bytes, score: number, before = this.scores.get(member)): boolean {
    if (before === score) return false
    if (before === undefined && this.compact && this.outgrows(member)) this.compact = false
    // A listpack stores whole-number scores as integers, which turns -0 into 0 (zzlInsertAt).
    const kept = this.compact ? score + 0 : score
    this.scores.set(member, kept)
    // Store the member string that the index already had. The one from the request was allocated just now, and keeping it would make the
    // garbage collector copy it.
    this.index.insert(before === undefined ? member : this.index.remove(member, before), kept)
    if (before !== undefined) return false
    this.scanBuckets?.add(member)
    return true
  }

  /** Gives up the compact encoding, as Redis does with a sorted set that SORT reads (sortCommandGeneric). */
  expand(): void {
    this.compact = false
  }

  /** Removes a member; true if it existed. */
  delete(member: Bytes): boolean {
    const score = this.scores.get(member)
    if (score === undefined) return false
    this.scores.delete(member)
    this.index.remove(member, score)
    this.scanBuckets?.remove(member)
    return true
  }

  /** How many entries come before a member; undefined if it isn't in the set. */
  rank(member: Bytes): number | undefined {
    const score = this.scores.get(member)
    return score === undefined ? undefined : this.index.rank(member, score)
  }

  /** How many entries at the start satisfy `precedes`, which is the rank where a range begins. */
  countWhile(precedes: (score: number, member: Bytes) => boolean): number {
    return this.index.countWhile(precedes)
  }

  /** Visits the entries with ranks `start` to `stop` (inclusive, both must exist) in ascending or descending order. */
  visit(start: number, stop: number, reverse: boolean, visitor: EntryVisitor): void {
    if (reverse) this.index.visitReverse(start, stop, visitor)
    else this.index.visit(start, stop, visitor)
  }

  /** The entries with ranks `start` to `stop` (inclusive, both must exist) in ascending order. */
  entries(start = 0, stop = this.scores.size - 1): [Bytes, number][] {
    const entries: [Bytes, number][] = []
    this.index.visit(start, stop, (member, score) => void entries.push([member, score]))
    return entries
  }

  /** The entry at a rank from 0 to size - 1. */
  at(rank: number): [Bytes, number] {
    return this.entries(rank, rank)[0]!
  }

  /**
   * Returns at least `count` members from a scan position on (fewer only at the end); 0 is the start. A compact set is returned whole and in order.
   */
  scan(position: number, count: number): { next: number; members: Bytes[] } {
    if (this.compact) return { next: 0, members: this.entries().map(([member]) => member) }
    this.scanBuckets ??= new ScanBuckets(this.scores.keys(), this.scores.size)
    const members: Bytes[] = []
    const next = this.scanBuckets.collect(position, count, members)
    if (next === 0) this.scanBuckets = undefined
    return { next, members }
  }

  private outgrows(member: Bytes): boolean {
    return this.scores.size >= this.limits.sortedSetEntries || member.length > this.limits.sortedSetValueBytes
  }
}
