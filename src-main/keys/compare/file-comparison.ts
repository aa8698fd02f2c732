import { GlobPattern } from '../../engine/commands/arguments/glob-pattern.ts'
import { hasExpiringFields, typeOfPayload } from '../../engine/replication/rdb/payload-facts.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import { KeyCheck } from './key-check.ts'
import { countDifference, liveKeyCount, noteCounts } from './key-counts.ts'
import { type FoundKey, hasEnded } from './key-state.ts'
import type { LiveDatabases } from './live-databases.ts'
import { type KeySource, knownKeys } from './live-keys.ts'
import { isInSample, NameSet } from './name-set.ts'
import type { OnProgress, RunContext } from './run-context.ts'
import { scanNames } from './scan-names.ts'
import type { Pair, StoredBatch, StoredKeys } from './sides.ts'
import { FIRST_SCAN_SHARE } from './two-deployments.ts'

export interface FileSides {
  readonly stored: StoredKeys
  readonly live: LiveDatabases
  readonly isFileSource: boolean
  /** Of the file and of the deployment. Undefined to compare each with the one of the same number. */
  readonly dbs: readonly [stored: number, live: number] | undefined
}

const NO_KEYS = knownKeys(new Map())

/** Compares a file with a deployment: first the file's keys, then those that only the deployment has. */
export class FileComparison {
  /** Keys of the file whose time has run out. They count as absent. */
  expiredCount = 0
  /** The file's databases that have keys. */
  readonly filled = new Set<number>()
  readonly #sides: FileSides
  readonly #context: RunContext
  /** By the database of the file. */
  readonly #seen = new Map<number, NameSet>()

  constructor(sides: FileSides, context: RunContext) {
    this.#sides = sides
    this.#context = context
  }

  /** @throws AppError; the signal's reason */
  async run(onProgress: OnProgress): Promise<void> {
    const { stored, live, dbs } = this.#sides
    let readCount = 0
    for await (const batch of stored.batches()) {
      this.#context.signal.throwIfAborted()
      if (batch.keys.length > 0) this.filled.add(batch.database)
      if (dbs === undefined || dbs[0] === batch.database) await this.#checkBatch(batch)
      onProgress((FIRST_SCAN_SHARE * (readCount += batch.keys.length)) / (stored.keyCount || Infinity))
    }
    const all = dbs === undefined ? [...new Set([...live.used, ...this.filled])].sort((a, b) => a - b) : [dbs[0]]
    for (const [at, db] of all.entries())
      await this.#finish(db, (share) => onProgress(1 - (1 - FIRST_SCAN_SHARE) * (1 - (at + share) / all.length)))
  }

  async #checkBatch({ database, keys }: StoredBatch): Promise<void> {
    const states = this.#chosen(keys)
    const seen = this.#seenIn(database)
    for (const key of states.keys()) seen.add(key)
    if (!this.#context.choices.countsOnly) await this.#check(database, knownKeys(states), [...states.keys()])
  }

  #chosen(keys: StoredBatch['keys']): Map<Bytes, FoundKey> {
    const { pattern, oneIn } = this.#context.choices
    const glob = pattern === '' || pattern === '*' ? undefined : new GlobPattern(bytesFromExact(pattern))
    const nowMs = Date.now()
    const states = new Map<Bytes, FoundKey>()
    for (const { key, dump, ttlMs, endsAtMs = ttlMs === 0 ? undefined : NaN } of keys) {
      if (!isInSample(key, oneIn) || glob?.matches(key) === false) continue
      const state = { type: typeOfPayload(dump), dump, expiresAtMs: endsAtMs }
      if ((endsAtMs ?? Infinity) <= nowMs || (hasExpiringFields(dump) && hasEnded(state, nowMs))) this.expiredCount++
      else states.set(key, state)
    }
    return states
  }

  async #finish(db: number, onProgress: OnProgress): Promise<void> {
    const context = this.#context
    const [seen, liveKeys] = [this.#seenIn(db), this.#sides.live.keysIn(this.#liveDb(db))]
    if (context.choices.countsOnly) {
      const finding = countDifference(...this.#inOrder(seen.size, await liveKeyCount(liveKeys, context)))
      noteCounts(this.#sourceDb(db), finding ?? 'equal', seen.size, context)
    } else if (liveKeys !== undefined)
      await scanNames(liveKeys, { seen, onNames: (names) => this.#check(db, NO_KEYS, names), onProgress }, context)
    this.#seen.delete(db)
  }

  #check(db: number, stored: KeySource, keys: readonly Bytes[]): Promise<Bytes[]> {
    const sides = this.#inOrder(stored, this.#sides.live.keysIn(this.#liveDb(db)) ?? NO_KEYS)
    return new KeyCheck(this.#sourceDb(db), this.#context).checkOnce(sides, keys)
  }

  #seenIn(db: number): NameSet {
    if (!this.#seen.has(db)) this.#seen.set(db, new NameSet())
    return this.#seen.get(db)!
  }

  #liveDb(storedDb: number): number {
    return this.#sides.dbs?.[1] ?? storedDb
  }

  #sourceDb(storedDb: number): number {
    return this.#inOrder(storedDb, this.#liveDb(storedDb))[0]
  }

  #inOrder<T>(stored: T, live: T): Pair<T> {
    return this.#sides.isFileSource ? [stored, live] : [live, stored]
  }
}
