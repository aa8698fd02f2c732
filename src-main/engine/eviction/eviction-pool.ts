import type { Bytes } from '../../shared/bytes.ts'

const POOL_SIZE = 16

export interface EvictionCandidate {
  readonly dbIndex: number
  readonly key: Bytes
  /** The higher, the sooner the key is evicted. */
  readonly rank: number
}

/** The best candidates for eviction from many samples. Good ones are kept from one eviction to the next (evictionPoolPopulate). */
export class EvictionPool {
  /** Worst first. */
  private readonly candidates: EvictionCandidate[] = []

  offer(candidate: EvictionCandidate): void {
    const { candidates } = this
    if (candidates.some(({ dbIndex, key }) => dbIndex === candidate.dbIndex && key === candidate.key)) return
    if (candidates.length === POOL_SIZE) {
      if (candidate.rank <= candidates[0]!.rank) return
      candidates.shift()
    }
    const at = candidates.findIndex(({ rank }) => rank >= candidate.rank)
    candidates.splice(at === -1 ? candidates.length : at, 0, candidate)
  }

  /** Removes and returns the best candidate. Its key may no longer exist. */
  take(): EvictionCandidate | undefined {
    return this.candidates.pop()
  }

  /** Must be called when the policy changes, because ranks of different policies can't be compared. */
  clear(): void {
    this.candidates.length = 0
  }
}
