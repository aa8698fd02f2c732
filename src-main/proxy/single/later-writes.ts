import type { Bytes } from '../../shared/bytes.ts'

const WAYS = 16
/** A fingerprint and a time for each way, and one more time. */
const BUCKET_BYTES = WAYS * 12 + 8

/**
 * When the last write of each kind to each key had reached the proxy, in a hash table of fixed size. A full bucket forgets the write that arrived first,
 * and then counts all its keys as written at that time. So an answer may be too late, but never too early.
 */
export class LaterWrites {
  /** Of the last write to any key. */
  anyAtMs = 0
  readonly #bucketCount: number
  readonly #fingerprints: Uint32Array
  readonly #arrivalsMs: Float64Array
  readonly #forgottenMs: Float64Array
  #allAtMs = 0
  /** Of the key that was looked up last. */
  #fingerprint = 0

  constructor(sizeBytes: number) {
    this.#bucketCount = Math.max(1, Math.floor(sizeBytes / BUCKET_BYTES))
    this.#fingerprints = new Uint32Array(this.#bucketCount * WAYS)
    this.#arrivalsMs = new Float64Array(this.#bucketCount * WAYS)
    this.#forgottenMs = new Float64Array(this.#bucketCount)
  }

  note(kind: number, key: Bytes, arrivedAtMs: number): void {
    this.anyAtMs = Math.max(arrivedAtMs, this.anyAtMs)
    const bucket = this.#bucketOf(kind, key)
    let oldest = bucket * WAYS
    for (let at = oldest; at < (bucket + 1) * WAYS; at++) {
      if (this.#fingerprints[at] === this.#fingerprint)
        return void (this.#arrivalsMs[at] = Math.max(arrivedAtMs, this.#arrivalsMs[at]!))
      if (this.#arrivalsMs[at]! < this.#arrivalsMs[oldest]!) oldest = at
    }
    this.#forgottenMs[bucket] = Math.max(this.#forgottenMs[bucket]!, Math.min(arrivedAtMs, this.#arrivalsMs[oldest]!))
    if (arrivedAtMs < this.#arrivalsMs[oldest]!) return
    this.#fingerprints[oldest] = this.#fingerprint
    this.#arrivalsMs[oldest] = arrivedAtMs
  }

  noteAll(arrivedAtMs: number): void {
    this.anyAtMs = Math.max(arrivedAtMs, this.anyAtMs)
    this.#allAtMs = Math.max(arrivedAtMs, this.#allAtMs)
  }

  lastArrivalMs(kind: number, key: Bytes): number {
    const bucket = this.#bucketOf(kind, key)
    const way = this.#fingerprints.subarray(bucket * WAYS, (bucket + 1) * WAYS).indexOf(this.#fingerprint)
    return Math.max(this.#allAtMs, this.#forgottenMs[bucket]!, way === -1 ? 0 : this.#arrivalsMs[bucket * WAYS + way]!)
  }

  /** Two hashes in the manner of FNV-1a, with different multipliers. The second is the fingerprint. */
  #bucketOf(kind: number, key: Bytes): number {
    let first = Math.imul(0x811c9dc5 ^ kind, 0x01000193)
    let second = Math.imul(key.length * 8 + kind, 0x5bd1e995)
    for (let at = 0; at < key.length; at++) {
      first = Math.imul(first ^ key.charCodeAt(at), 0x01000193)
      second = Math.imul(second ^ key.charCodeAt(at), 0x5bd1e995)
      second ^= second >>> 15
    }
    this.#fingerprint = second >>> 0
    return ((first ^ (first >>> 16)) >>> 0) % this.#bucketCount
  }
}
