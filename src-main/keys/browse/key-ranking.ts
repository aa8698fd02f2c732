import type { RespValue } from '../../resp/reply-value.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { ScanSpeed } from '../../topology/connections/connections-data.ts'
import { sendRouted } from '../../topology/connections/routed.ts'
import type { KeyMeasure, RankingProgress } from './browse-data.ts'
import { compareNaturally } from './natural-order.ts'
import { type NamePortions, SortedNames } from './sorted-names.ts'

const COMMANDS = { size: ['MEMORY', 'USAGE'], expiry: ['PTTL'] } as const
const NEVER = Number.MAX_VALUE
const UNKNOWN = Infinity

/** Keys by size, the largest first, or by expiry, the soonest first. Each appears when it has been measured, which is paced like a scan. */
export class KeyRanking {
  readonly by: KeyMeasure
  readonly #cluster: ClusterConnections
  readonly #speed: () => ScanSpeed
  /** The lowest comes first. */
  readonly #weights = new Map<Bytes, number>()
  readonly #names = new SortedNames((one, other) => this.#compare(one, other))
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
    return this.#names.size
  }

  get progress(): RankingProgress {
    return { by: this.by, isMeasuring: this.#isMeasuring, unknownCount: this.#unknownCount }
  }

  at(rank: number): Bytes | undefined {
    return this.#names.at(rank)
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
    if (reply.type !== 'integer') return reply.type === 'nil' ? 0 : UNKNOWN
    if (this.by === 'size') return -Number(reply.value)
    return reply.value < 0n ? NEVER : sentAtMs + Number(reply.value)
  }

  #put(key: Bytes, weight: number): void {
    this.#remove(key)
    this.#weights.set(key, weight)
    this.#names.add(key)
    if (weight === UNKNOWN) this.#unknownCount++
  }

  #remove(key: Bytes): void {
    if (!this.#weights.has(key)) return
    if (this.#weights.get(key) === UNKNOWN) this.#unknownCount--
    this.#names.delete(key)
    this.#weights.delete(key)
  }

  #compare(one: Bytes, other: Bytes): number {
    const [first, second] = [this.#weights.get(one)!, this.#weights.get(other)!]
    return first === second ? compareNaturally(one, other) : first - second
  }
}
