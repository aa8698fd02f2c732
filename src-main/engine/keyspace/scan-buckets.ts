import type { Bytes } from '../../shared/bytes.ts'

/** The end of the hash positions, where a scan ends. */
const HASH_SPACE = 2 ** 32
const TARGET_BUCKET_SIZE = 8
const LARGEST_BITS = 20

/** The position of a member in scan order: its FNV-1a hash, mixed once more. */
function scanHash(member: Bytes): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < member.length; at++) hash = Math.imul(hash ^ member.charCodeAt(at), 0x01000193)
  // The high bits select the bucket, but in FNV they hardly depend on the last bytes of a member.
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d)
  return (hash ^ (hash >>> 13)) >>> 0
}

/**
 * Members in the order of their hashes. A SCAN cursor is a position in that order, so the server needs no state for it.
 * A member that exists from the first call to the last keeps its position, whatever else is added or removed and however often the buckets are
 * rebuilt. So it is returned at least once, as dictScan guarantees in Redis.
 */
export class ScanBuckets {
  private buckets: Bytes[][] = []
  private bits = 0
  private count = 0

  constructor(members: Iterable<Bytes>, size: number) {
    this.resize(bitsFor(size))
    for (const member of members) this.place(member)
  }

  add(member: Bytes): void {
    if (this.count >= this.buckets.length * TARGET_BUCKET_SIZE * 4 && this.bits < LARGEST_BITS) this.rebuild()
    this.place(member)
  }

  remove(member: Bytes): void {
    const bucket = this.buckets[this.bucketOf(scanHash(member))]!
    const at = bucket.indexOf(member)
    if (at === -1) return
    bucket[at] = bucket[bucket.length - 1]!
    bucket.pop()
    this.count--
  }

  /**
   * Adds whole buckets to `found`, from a position on, until it holds at least `count` members.
   * @returns the position to continue from, or 0 at the end
   */
  collect(position: number, count: number, found: Bytes[]): number {
    let bucket = this.bucketOf(Math.min(position, HASH_SPACE - 1))
    while (bucket < this.buckets.length && found.length < count) {
      for (const member of this.buckets[bucket]!) found.push(member)
      bucket++
    }
    return bucket >= this.buckets.length ? 0 : bucket * 2 ** (32 - this.bits)
  }

  private bucketOf(hash: number): number {
    return this.bits === 0 ? 0 : hash >>> (32 - this.bits)
  }

  private place(member: Bytes): void {
    this.buckets[this.bucketOf(scanHash(member))]!.push(member)
    this.count++
  }

  private resize(bits: number): void {
    this.bits = bits
    this.buckets = Array.from({ length: 2 ** bits }, () => [])
    this.count = 0
  }

  private rebuild(): void {
    const before = this.buckets
    this.resize(bitsFor(this.count * 2))
    for (const bucket of before) for (const member of bucket) this.place(member)
  }
}

function bitsFor(size: number): number {
  return Math.min(LARGEST_BITS, Math.max(0, Math.ceil(Math.log2(size / TARGET_BUCKET_SIZE))))
}
