import type { Bytes } from '../../shared/bytes.ts'
import { hashTagRange, keySlot, SLOT_COUNT } from '../../shared/key-slot.ts'
import { Amounts } from './amounts.ts'
import { cutBytes } from './cut-bytes.ts'
import { NameTally } from './name-tally.ts'
import { TopList } from './top-list.ts'

export interface Measured {
  readonly key: Bytes
  readonly type: Bytes
  readonly sizeBytes: number | undefined
  readonly length: number | undefined
  readonly frequency: number | undefined
}

/** A measured key whose name may be cut. */
export interface Ranked extends Measured {
  readonly slot: number
  readonly isCut: boolean
}

export interface TallyRules {
  readonly separator: Bytes
  readonly depth: number
  /** Of prefixes, and of hash tags. */
  readonly mostNames: number
}

export const LISTED_KEYS = 100
export const LISTED_KEYS_A_TYPE = 25
const MAX_NAME_BYTES = 1024
export const MAX_PREFIX_BYTES = 200
const MAX_TYPES = 64

/** What is known of the keys of one shard. Its size doesn't grow with their number. */
export class ShardTally {
  keyCount = 0
  sizeBytes = 0
  unsizedCount = 0
  readonly biggest = new TopList<Ranked>(LISTED_KEYS)
  readonly hottest = new TopList<Ranked>(LISTED_KEYS)
  readonly longest = new Map<Bytes, TopList<Ranked>>()
  readonly slots = new Amounts(SLOT_COUNT)
  readonly types = new NameTally(MAX_TYPES)
  /** Each ends with the separator, unless it is cut. The empty one stands for keys without a prefix. */
  readonly prefixes: NameTally
  readonly tags: NameTally
  readonly #rules: TallyRules

  constructor(rules: TallyRules) {
    this.#rules = rules
    this.prefixes = new NameTally(rules.mostNames)
    this.tags = new NameTally(rules.mostNames)
  }

  add(measured: Measured): void {
    const { key, type, sizeBytes = 0 } = measured
    const slot = keySlot(key)
    this.slots.add(slot, sizeBytes)
    if (measured.sizeBytes === undefined) this.unsizedCount++
    this.addToType(type, sizeBytes)
    this.prefixes.add(prefixOf(key, this.#rules), sizeBytes)
    const tag = hashTagRange(key)
    if (tag !== undefined && tag.end - tag.start <= MAX_PREFIX_BYTES)
      this.tags.add(key.slice(tag.start, tag.end), sizeBytes)
    this.#rank(measured, slot)
  }

  /** Counts keys in their type and in the totals. */
  addToType(type: Bytes, sizeBytes: number, keyCount = 1): void {
    this.types.add(type, sizeBytes, keyCount)
    this.keyCount += keyCount
    this.sizeBytes += sizeBytes
  }

  #rank(measured: Measured, slot: number): void {
    const { type, sizeBytes, length, frequency } = measured
    if (sizeBytes !== undefined) offer(this.biggest, sizeBytes, measured, slot)
    if (frequency !== undefined && frequency > 0) offer(this.hottest, frequency, measured, slot)
    if (length === undefined) return
    let longest = this.longest.get(type)
    if (longest === undefined) this.longest.set(type, (longest = new TopList(LISTED_KEYS_A_TYPE)))
    offer(longest, length, measured, slot)
  }
}

function offer(list: TopList<Ranked>, score: number, measured: Measured, slot: number): void {
  if (!list.takes(score)) return
  const { key } = measured
  const ranked = { ...measured, key: cutBytes(key, MAX_NAME_BYTES), isCut: key.length > MAX_NAME_BYTES, slot }
  list.offer(score, ranked, (other) => isSameKey(other, ranked))
}

/** SCAN may give a key twice, and two shards may have it in turn. */
export function isSameKey(one: Ranked, other: Ranked): boolean {
  return one.slot === other.slot && one.key === other.key
}

function prefixOf(key: Bytes, { separator, depth }: TallyRules): Bytes {
  let end = 0
  for (let level = 0; level < depth; level++) {
    const at = key.indexOf(separator, end)
    if (at === -1) break
    end = at + separator.length
  }
  return cutBytes(key.slice(0, end), MAX_PREFIX_BYTES)
}
