import { HashValue } from '../keyspace/types/hash-value.ts'
import { FIELD_EXPIRIES, type FieldExpiries, readFieldExpiries } from './rdb/field-expiries.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import { RdbFormatError } from './rdb/rdb-format-error.ts'
import { type RdbItem, RdbReader } from './rdb/rdb-reader.ts'

const ITEMS_PER_STEP = 2000

/** The result of a load. */
export interface LoadReport {
  loadedKeys: number
  expiredKeys: number
  /** Keys without elements. Redis drops them too. */
  emptyKeys: number
  /** The first ten of those keys. */
  readonly empty: Bytes[]
  /** Keys of types that this engine doesn't support. `unsupported` names the first hundred, with the reason. */
  unsupportedKeys: number
  readonly unsupported: { readonly key: Bytes; readonly why: string }[]
  readonly auxiliary: Map<Bytes, Bytes>
  readonly functions: Bytes[]
}

export interface LoadOptions {
  readonly databases: readonly Keyspace[]
  /** Keys that expired before this time (Unix ms) are left out. Undefined keeps them, because a replica waits for its primary's DEL. */
  readonly dropExpiredAtMs: number | undefined
  /** False skips the check of the checksum (rdbchecksum no). */
  readonly verifiesChecksum?: boolean
  /** Keys of a database that we lack count as unsupported, and don't end the load. */
  readonly skipsOtherDatabases?: boolean
  /** Called for each key that is left out because it has expired. */
  readonly onExpired?: ((dbIndex: number, key: Bytes) => void) | undefined
}

/** Loads an RDB file into databases, in steps, so that other work can run during a long load. Without `file`, the bytes come through `push`. */
export class DatasetLoader {
  readonly report: LoadReport = {
    loadedKeys: 0,
    expiredKeys: 0,
    emptyKeys: 0,
    empty: [],
    unsupportedKeys: 0,
    unsupported: [],
    auxiliary: new Map(),
    functions: [],
  }
  /** The last step ran out of bytes, and more will come. */
  isStarved = false
  private readonly reader: RdbReader
  private readonly options: LoadOptions

  constructor(file: Buffer | undefined, options: LoadOptions) {
    this.reader = new RdbReader(options.databases[0]?.encodingLimits, {
      verifiesChecksum: options.verifiesChecksum !== false,
    })
    this.options = options
    if (file === undefined) return
    this.reader.push(file)
    this.reader.end()
  }

  /**
   * How many bytes of the file have been read. At the end this is the file's size, although more data may follow it
   * (append-only file with an RDB preamble).
   */
  get takenBytes(): number {
    return this.reader.takenBytes
  }

  /** Bytes that have been pushed but not read yet. */
  get pendingBytes(): number {
    return this.reader.pendingBytes
  }

  /** Adds the next bytes of the file. */
  push(chunk: Buffer): void {
    this.reader.push(chunk)
  }

  /** Says that no more bytes will come. */
  end(): void {
    this.reader.end()
  }

  /** Bytes after the file's end, once it is loaded. */
  rest(): Buffer {
    return this.reader.rest()
  }

  /**
   * Loads up to `limit` items.
   * @returns true at the end of the file
   * @throws RdbFormatError; the databases then hold only part of the data
   */
  step(limit: number = ITEMS_PER_STEP): boolean {
    this.isStarved = false
    for (let i = 0; i < limit; i++) {
      const item = this.reader.next()
      if (item === 'end') return true
      if (item === 'more') {
        this.isStarved = true
        return false
      }
      this.take(item)
    }
    return false
  }

  /** Loads everything that is left in one go. */
  finish(): LoadReport {
    while (!this.step()) if (this.isStarved) throw new RdbFormatError('truncated', 'the file is not whole')
    return this.report
  }

  private take(item: RdbItem): void {
    switch (item.kind) {
      case 'entry':
        return this.put(item)
      case 'auxiliary':
        if (item.name === FIELD_EXPIRIES) return this.putFieldExpiries(readFieldExpiries(item.text))
        this.report.auxiliary.set(item.name, item.text)
        return
      case 'function':
        this.report.functions.push(item.source)
        return
      case 'dropped':
        return this.noteDropped(item)
      case 'sizes':
      case 'part':
        return
    }
  }

  private put({ dbIndex, key, value, expiresAtMs }: Extract<RdbItem, { kind: 'entry' }>): void {
    const database = this.options.databases[dbIndex]
    if (database === undefined) {
      const why = `the file holds database ${dbIndex}, of ${this.options.databases.length}`
      if (this.options.skipsOtherDatabases === true) return this.noteUnsupported(key, why)
      throw new RdbFormatError('corrupt', why)
    }
    const { dropExpiredAtMs } = this.options
    if (expiresAtMs !== undefined && dropExpiredAtMs !== undefined && expiresAtMs < dropExpiredAtMs) {
      this.report.expiredKeys++
      this.options.onExpired?.(dbIndex, key)
      return
    }
    // Only the primary may expire the keys it sends. Without this flag, a replica's database would take them for keys
    // of its own and expire them itself.
    database.seesExpired = true
    database.set(key, value)
    if (expiresAtMs !== undefined) database.setExpiry(key, expiresAtMs)
    database.seesExpired = false
    this.report.loadedKeys++
  }

  /** Applies field expiries, which follow their hash in the file. The hash is missing if it had expired and was left out. */
  private putFieldExpiries({ dbIndex, key, fields }: FieldExpiries): void {
    const database = this.options.databases[dbIndex]
    const value = database?.peek(key)
    if (database === undefined || !(value instanceof HashValue)) return
    for (const [field, atMs] of fields) if (value.has(field)) value.setExpiry(field, atMs)
    database.fields.wasSet(key)
  }

  private noteDropped({ fault, key, why }: Extract<RdbItem, { kind: 'dropped' }>): void {
    if (fault === 'empty') {
      this.report.emptyKeys++
      if (this.report.empty.length < 10) this.report.empty.push(key)
      return
    }
    this.noteUnsupported(key, why)
  }

  private noteUnsupported(key: Bytes, why: string): void {
    this.report.unsupportedKeys++
    if (this.report.unsupported.length < 100) this.report.unsupported.push({ key, why })
  }
}
