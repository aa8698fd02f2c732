import type { RdbRecords } from '../../engine/replication/rdb/rdb-records.ts'
import type { ObjectSize } from '../../engine/replication/rdb/skip-object.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { allocateSlots } from '../../shared/slots.ts'
import { bytesFromText } from '../../shared/text.ts'
import { joinedTallies, sum } from '../sizes/joined-tallies.ts'
import { ShardTally } from '../sizes/shard-tally.ts'
import type { Amount } from '../sizes/size-data.ts'
import type { ExpiryClass, RdbChoices, RdbGroup, RdbReport } from './rdb-data.ts'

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

type Counter = { -readonly [Name in keyof Amount]: number }

/** What is known of the keys of RDB files. Its size doesn't grow with their number. */
export class RdbTally {
  readonly keys: ShardTally
  readonly #shardCount: number
  readonly #expiries = EXPIRY_CLASSES.map((): Counter => ({ keyCount: 0, sizeBytes: 0 }))
  readonly #databases = new Map<number, Counter>()
  readonly #nowMs = Date.now()

  constructor({ separator, depth, shardCount }: RdbChoices) {
    this.keys = new ShardTally({ separator: bytesFromText(separator), depth, mostNames: MAX_NAMES })
    this.#shardCount = shardCount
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
      expiries: EXPIRY_CLASSES.map(([within], at) => ({ within, ...this.#expiries[at]! })).filter(
        ({ keyCount }) => keyCount > 0,
      ),
      databases: [...this.#databases].map(([db, amount]) => ({ db, ...amount })).sort((a, b) => a.db - b.db),
      shards: allocateSlots(this.#shardCount).map((slots) => {
        const held = [...keys.slots].flatMap(([slot, amount]) => (slots[0] <= slot && slot <= slots[1] ? [amount] : []))
        return {
          slots,
          keyCount: sum(held.map(({ keyCount }) => keyCount)),
          sizeBytes: sum(held.map(({ sizeBytes }) => sizeBytes)),
        }
      }),
      slots: joined.slotsBySize,
      biggest: joined.biggest,
      hottest: joined.hottest,
    }
  }

  add(key: Bytes, type: Bytes, { textBytes, length, looseCount }: ObjectSize, records: RdbRecords): void {
    const { database, expiresAtMs, frequency } = records
    const sizeBytes =
      Math.round((key.length + textBytes) * ROUNDING) +
      KEY_BYTES +
      (expiresAtMs === undefined ? 0 : EXPIRY_BYTES) +
      (looseCount === 0 ? 0 : looseCount * ELEMENT_BYTES[type]!)
    this.keys.add({ key, type, sizeBytes, length: Number.isNaN(length) ? undefined : length, frequency })
    const leftMs = expiresAtMs === undefined ? Infinity : expiresAtMs - (records.madeAtMs ?? this.#nowMs)
    count(this.#expiries[EXPIRY_CLASSES.findIndex((each) => leftMs <= each[1])]!, sizeBytes)
    if (!this.#databases.has(database)) this.#databases.set(database, { keyCount: 0, sizeBytes: 0 })
    count(this.#databases.get(database)!, sizeBytes)
  }
}

function count(counter: Counter, sizeBytes: number): void {
  counter.keyCount++
  counter.sizeBytes += sizeBytes
}
