import type { RespValue } from '../../resp/reply-value.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { ScanSpeed } from '../../topology/connections/connections-data.ts'
import { sendRouted } from '../../topology/connections/routed.ts'
import type { KeyMeasure, RankingProgress } from './browse-data.ts'
import { nameOfSortKey, naturalSortKey } from './natural-order.ts'
import { type NamePortions, SortedNames } from './sorted-names.ts'

const COMMANDS = { size: ['MEMORY', 'USAGE'], expiry: ['PTTL'] } as const
const NEVER = Number.MAX_VALUE
const UNKNOWN = Infinity
const EMPTY = Number.MAX_SAFE_INTEGER
const WEIGHT = Buffer.alloc(8)

/** Keys by size, the largest first, or by expiry, the soonest first. Each appears when it has been measured, which is paced like a scan. */
export class KeyRanking {
  readonly by: KeyMeasure
  readonly #cluster: ClusterConnections
  readonly #speed: () => ScanSpeed
  /** The lowest comes first. None is negative. */
  readonly #weights = new Map<Bytes, number>()
  readonly #sortKeys = new SortedNames()
  /** In portions, the next one last. */
  readonly #waiting: NamePortions[number][] = []
  /** Those that were deleted while they waited. */
  readonly #deleted = new Set<Bytes>()
  #unknownCount = 0
  #isMeasuring = false

  constructor(cluster: ClusterConnections, by: KeyMeasure, speed: () => ScanSpeed) {
    this.#cluster = cluster
    this.by = by
    this.#speed = speed
  }

  get size(): number {
    return this.#sortKeys.size
  }

  get progress(): RankingProgress {
    return { by: this.by, isMeasuring: this.#isMeasuring, unknownCount: this.#unknownCount }
  }

  at(rank: number): Bytes | undefined {
    const sortKey = this.#sortKeys.at(rank)
    return sortKey === undefined ? undefined : nameOfSortKey(sortKey.slice(WEIGHT.length))
  }

  /** One portion. Keys that are here already take their new place. */
  measure(keys: readonly Bytes[]): void {
    if (this.#deleted.size > 0) for (const key of keys) this.#deleted.delete(key)
    this.measureAll([() => keys])
  }

  measureAll(portions: NamePortions): void {
    this.#waiting.push(...portions)
    if (!this.#isMeasuring) void this.#measureWaiting()
  }

  delete(key: Bytes): void {
    if (this.#isMeasuring) this.#deleted.add(key)
    this.#remove(key)
  }

  stop(): void {
    this.#waiting.length = 0
  }

  /** Never rejects. */
  async #measureWaiting(): Promise<void> {
    this.#isMeasuring = true
    while (this.#waiting.length > 0) {
      const keys = this.#waiting.pop()!()
      const commands = keys.map((key) => ({ key, args: [...COMMANDS[this.by], key] }))
      const sent = await sendRouted(this.#cluster, commands, { speed: this.#speed() })
      for (const [at, key] of keys.entries())
        if (!this.#deleted.has(key)) this.#put(key, this.#weightOf(sent[at]!.reply, sent[at]!.sentAtMs))
    }
    this.#deleted.clear()
    this.#isMeasuring = false
  }

  /** A key that is gone counts as empty, and as one that never expires. */
  #weightOf(reply: RespValue, sentAtMs = 0): number {
    if (reply.type !== 'integer') return reply.type === 'nil' ? EMPTY : UNKNOWN
    if (this.by === 'size') return EMPTY - Number(reply.value)
    return reply.value < 0n ? NEVER : sentAtMs + Number(reply.value)
  }

  #put(key: Bytes, weight: number): void {
    this.#remove(key)
    this.#weights.set(key, weight)
    this.#sortKeys.add(sortKeyOf(key, weight))
    if (weight === UNKNOWN) this.#unknownCount++
  }

  #remove(key: Bytes): void {
    const weight = this.#weights.get(key)
    if (weight === undefined) return
    if (weight === UNKNOWN) this.#unknownCount--
    this.#sortKeys.delete(sortKeyOf(key, weight))
    this.#weights.delete(key)
  }
}

/** The bytes of doubles are in the order of their values, as long as none is negative. */
function sortKeyOf(key: Bytes, weight: number): Bytes {
  WEIGHT.writeDoubleBE(weight)
  return WEIGHT.latin1Slice() + naturalSortKey(key)
}
