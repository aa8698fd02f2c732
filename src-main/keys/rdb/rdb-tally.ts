import { typeOfByte } from '../../engine/replication/rdb/payload-facts.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { allocateSlots } from '../../shared/slots.ts'
import { bytesFromText } from '../../shared/text.ts'
import { Amounts } from '../sizes/amounts.ts'
import { joinedTallies } from '../sizes/joined-tallies.ts'
import { ShardTally } from '../sizes/shard-tally.ts'
import { BatchTally } from './batch-tally.ts'
import type { ExpiryClass, RdbChoices, RdbGroup, RdbReport } from './rdb-data.ts'
import type { KeyListener, ScannedKey } from './scanned-key.ts'

const MAX_NAMES = 12_000
const HOUR_MS = 3_600_000
const EXPIRY_CLASSES: readonly (readonly [ExpiryClass, upToMs: number])[] = [
  ['expired', 0],
  ['hour', HOUR_MS],
  ['day', 24 * HOUR_MS],
  ['week', 7 * 24 * HOUR_MS],
  ['later', Number.MAX_VALUE],
  ['never', Infinity],
]

/* What a server needs beside the bytes themselves. Versions differ; these lie between Redis 7.0 and Valkey 9. */
const KEY_BYTES = 56
const EXPIRY_BYTES = 32
const ELEMENT_BYTES: Readonly<Record<Bytes, number>> = { hash: 40, set: 28, zset: 76, stream: 100, array: 8 }
/** The allocator rounds sizes up. */
const ROUNDING = 1.08

/** What is known of the keys of RDB files. Its size doesn't grow with their number. */
export class RdbTally implements KeyListener {
  readonly #keys: ShardTally
  readonly #batch: BatchTally
  readonly #shardCount: number
  readonly #expiries = new Amounts(EXPIRY_CLASSES.length)
  readonly #databases = new Map<number, Amounts>()
  #database = -1
  #inDatabase = new Amounts(1)

  constructor({ separator, depth, shardCount }: RdbChoices) {
    const rules = { separator: bytesFromText(separator), depth, mostNames: MAX_NAMES }
    this.#keys = new ShardTally(rules)
    this.#batch = new BatchTally(this.#keys, rules)
    this.#shardCount = shardCount
  }

  get keys(): ShardTally {
    this.#batch.flush()
    return this.#keys
  }

  get tables(): Omit<RdbReport, 'files' | 'remarks'> {
    const { keys } = this
    const joined = joinedTallies([{ node: undefined, tally: keys }], { pattern: '' }, true)
    const groupOf = ({ name, isExact, keyCount, sizeBytes }: RdbGroup): RdbGroup => ({
      name,
      isExact,
      keyCount,
      sizeBytes,
    })
    return {
      keyCount: keys.keyCount,
      sizeBytes: keys.sizeBytes,
      types: joined.types.map(groupOf),
      prefixes: joined.prefixes.map(groupOf),
      expiries: EXPIRY_CLASSES.map(([within], at) => ({ within, ...this.#expiries.at(at) })).filter(
        ({ keyCount }) => keyCount > 0,
      ),
      databases: [...this.#databases].map(([db, amounts]) => ({ db, ...amounts.at(0) })).sort((a, b) => a.db - b.db),
      shards: allocateSlots(this.#shardCount).map((slots) => ({ slots, ...keys.slots.at(...slots) })),
      slots: joined.slotsBySize,
      biggest: joined.biggest,
      hottest: joined.hottest,
    }
  }

  add(key: ScannedKey): void {
    const { leftMs, looseCount } = key
    const sizeBytes =
      Math.round((key.end - key.start + key.textBytes) * ROUNDING) +
      KEY_BYTES +
      (leftMs === Infinity ? 0 : EXPIRY_BYTES) +
      (looseCount === 0 ? 0 : looseCount * ELEMENT_BYTES[typeOfByte(key.typeByte)]!)
    if (this.#needsName(key, sizeBytes) || !this.#batch.tryAdd(key, sizeBytes)) this.#addByName(key, sizeBytes)
    this.#expiries.add(expiryClassOf(leftMs), sizeBytes)
    if (key.database !== this.#database) this.#select(key.database)
    this.#inDatabase.add(0, sizeBytes)
  }

  #needsName({ moduleType, frequency }: ScannedKey, sizeBytes: number): boolean {
    const { biggest, hottest } = this.#keys
    return moduleType !== undefined || biggest.takes(sizeBytes) || (Boolean(frequency) && hottest.takes(frequency!))
  }

  #addByName({ name, moduleType, typeByte, length, frequency }: ScannedKey, sizeBytes: number): void {
    const type = moduleType ?? typeOfByte(typeByte)
    this.#keys.add({ key: name, type, sizeBytes, length: Number.isNaN(length) ? undefined : length, frequency })
  }

  #select(database: number): void {
    this.#database = database
    this.#inDatabase = this.#databases.get(database) ?? new Amounts(1)
    this.#databases.set(database, this.#inDatabase)
  }
}

function expiryClassOf(leftMs: number): number {
  if (leftMs === Infinity) return EXPIRY_CLASSES.length - 1
  let at = 0
  while (leftMs > EXPIRY_CLASSES[at]![1]) at++
  return at
}
