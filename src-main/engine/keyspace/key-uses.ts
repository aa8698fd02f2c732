import type { Bytes } from '../../shared/bytes.ts'
import type { Random } from '../ports/random.ts'

/** The count of a new key. It is above zero so that new keys aren't evicted right away (LFU_INIT_VAL). */
const FIRST_COUNT = 5
const LARGEST_COUNT = 255
/** The minute in which a count was last lowered has 16 bits. */
const MINUTE_MASK = 0xffff

/** The settings of LFU (lfu-log-factor, lfu-decay-time). */
export interface FrequencyRules {
  readonly logFactor: number
  /** A count falls by one after this many minutes; 0 means never. */
  readonly decayMinutes: number
}

/**
 * When, or how often, each key was used. Kept only while the eviction policy needs it, because it costs one Map entry per key.
 * Under an LRU policy, an entry is the second of the last use. Under LFU, it is the minute of the last decay with a logarithmic count, packed as
 * in Redis (evict.c).
 */
export class KeyUses {
  private readonly entries = new Map<Bytes, number>()
  readonly kind: 'lru' | 'lfu'
  private readonly random: Random
  private readonly rules: () => FrequencyRules

  constructor(kind: 'lru' | 'lfu', random: Random, rules: () => FrequencyRules) {
    this.kind = kind
    this.random = random
    this.rules = rules
  }

  /** An empty record of the same kind, for another database. */
  another(): KeyUses {
    return new KeyUses(this.kind, this.random, this.rules)
  }

  /** Call when a key has been read or written. */
  used(key: Bytes, nowSeconds: number): void {
    if (this.kind === 'lru') this.entries.set(key, nowSeconds)
    else this.entries.set(key, packed(nowSeconds, this.raised(this.frequency(key, nowSeconds))))
  }

  /** Call when a key has been created. */
  made(key: Bytes, nowSeconds: number): void {
    this.entries.set(key, this.kind === 'lru' ? nowSeconds : packed(nowSeconds, FIRST_COUNT))
  }

  removed(key: Bytes): void {
    this.entries.delete(key)
  }

  /** Seconds since the key was last used; 0 if nothing is known about it. */
  idleSeconds(key: Bytes, nowSeconds: number): number {
    return Math.max(0, nowSeconds - (this.entries.get(key) ?? nowSeconds))
  }

  /** The count, reduced for the time since it was last updated (LFUDecrAndReturn). */
  frequency(key: Bytes, nowSeconds: number): number {
    const entry = this.entries.get(key)
    if (entry === undefined) return FIRST_COUNT
    const { decayMinutes } = this.rules()
    if (decayMinutes === 0) return entry & 0xff
    const elapsed = (minuteOf(nowSeconds) - (entry >>> 8)) & MINUTE_MASK
    return Math.max(0, (entry & 0xff) - Math.floor(elapsed / decayMinutes))
  }

  /** Call when RESTORE or a snapshot brings a key's idle time with it. */
  setIdle(key: Bytes, idleSeconds: number, nowSeconds: number): void {
    if (this.kind === 'lru') this.entries.set(key, nowSeconds - idleSeconds)
  }

  setFrequency(key: Bytes, frequency: number, nowSeconds: number): void {
    if (this.kind === 'lfu') this.entries.set(key, packed(nowSeconds, frequency))
  }

  /**
   * The count after one more use. The higher it is, the more slowly it rises: by one with a chance of about 1 in
   * (count × lfu-log-factor) (LFULogIncr).
   */
  private raised(count: number): number {
    if (count === LARGEST_COUNT) return count
    const chance = 1 / (Math.max(0, count - FIRST_COUNT) * this.rules().logFactor + 1)
    return this.random.uint32() / 2 ** 32 < chance ? count + 1 : count
  }
}

function minuteOf(seconds: number): number {
  return Math.floor(seconds / 60) & MINUTE_MASK
}

function packed(nowSeconds: number, count: number): number {
  return (minuteOf(nowSeconds) << 8) | count
}
