import { open } from 'node:fs/promises'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { systemMessage } from '../../client/connect-failure.ts'
import { isReadableVersion, objectTypeOf } from '../../engine/replication/rdb/object-type.ts'
import { RdbChecksumError, RdbFormatError } from '../../engine/replication/rdb/rdb-format-error.ts'
import { RdbRecords } from '../../engine/replication/rdb/rdb-records.ts'
import { skipObject } from '../../engine/replication/rdb/skip-object.ts'
import { readString } from '../../engine/replication/rdb/string-encoding.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { AppError } from '../../shared/error.ts'
import type { Message } from '../../shared/message.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import { rdbMessages } from '../messages/rdb.ts'
import { cutBytes } from '../sizes/cut-bytes.ts'
import { FileSource } from './file-source.ts'
import type { RdbFileFacts } from './rdb-data.ts'
import { type KeyListener, ScannedKey } from './scanned-key.ts'
import { SmallKeys } from './small-keys.ts'

export interface FileScan {
  readonly keys?: KeyListener
  onProgress?(readBytes: number): void
  readonly signal?: AbortSignal | undefined
}

/** A few milliseconds of work, after which other work gets its turn. */
const TURN_BYTES = 1024 * 1024
const MAX_SHOWN_BYTES = 100
const HEADER_BYTES = 9

/**
 * Goes through an RDB file once, without building its values. The checksum comes last, so keys can be trusted only when this has returned.
 * @throws AppError with the offset and the cause; the signal's reason
 */
export async function scanRdbFile(path: string, scan: FileScan): Promise<RdbFileFacts> {
  try {
    const file = await open(path)
    return await new FileReading(path, new FileSource(file.fd), scan).all().finally(() => file.close())
  } catch (error) {
    throw unreadable(path, error)
  }
}

/** Turns an error of the file system into one that names the file. */
export function unreadable(path: string, error: unknown): unknown {
  const isOfSystem = (error as NodeJS.ErrnoException | undefined)?.syscall !== undefined
  return isOfSystem ? new AppError(rdbMessages.unreadable(path, systemMessage(error as NodeJS.ErrnoException))) : error
}

class FileReading {
  readonly #path: string
  readonly #source: FileSource
  readonly #scan: FileScan
  #keyCount = 0
  #recordAt = 0
  readonly #key = new ScannedKey()
  readonly #listener: KeyListener
  readonly #smallKeys: SmallKeys
  readonly #startedAtMs = Date.now()
  #lastKey: Bytes | undefined

  constructor(path: string, source: FileSource, scan: FileScan) {
    this.#path = path
    this.#source = source
    this.#scan = scan
    this.#listener = scan.keys ?? { add: () => undefined }
    this.#smallKeys = new SmallKeys(this.#key, this.#listener)
  }

  async all(): Promise<RdbFileFacts> {
    try {
      const records = new RdbRecords(this.#source)
      if (!isReadableVersion(records.version)) throw new AppError(rdbMessages.newerVersion(this.#path, records.version))
      while (this.#readSome(records)) {
        this.#scan.onProgress?.(this.#source.at)
        await nextTurn()
        this.#scan.signal?.throwIfAborted()
      }
      return this.#factsOf(records, records.verifyChecksum(this.#source, this.#source.checksum))
    } catch (error) {
      throw error instanceof RdbFormatError ? new AppError(this.#explained(error)) : error
    }
  }

  /** @returns false at the end mark */
  #readSome(records: RdbRecords): boolean {
    const source = this.#source
    for (const end = source.at + TURN_BYTES; source.at < end;) {
      if (records.expiresAtMs === undefined && records.frequency === undefined) this.#readSmallKeys(records)
      this.#recordAt = source.at
      const typeByte = records.next(source)
      if (typeByte === 'end') return false
      if (typeByte !== undefined) this.#readKey(typeByte, records)
    }
    return true
  }

  #readSmallKeys({ database, madeAtMs = this.#startedAtMs }: RdbRecords): void {
    const countBefore = this.#smallKeys.count
    this.#key.database = database
    this.#source.lend((bytes, from, to) => this.#smallKeys.read(bytes, from, to, madeAtMs))
    if (this.#smallKeys.count > countBefore) this.#lastKey = this.#key.name
  }

  #readKey(typeByte: number, records: RdbRecords): void {
    const [source, key] = [this.#source, this.#key]
    const name = readString(source)
    const valueAt = source.at
    const size = skipObject(source, objectTypeOf(typeByte, records.version))
    key.setName(name)
    key.typeByte = typeByte
    // Only its module knows how large such a value is in memory.
    key.textBytes = size.moduleType === undefined ? size.textBytes : source.at - valueAt
    key.length = size.length
    key.looseCount = size.looseCount
    key.moduleType = size.moduleType
    key.database = records.database
    key.leftMs = (records.expiresAtMs ?? Infinity) - (records.madeAtMs ?? this.#startedAtMs)
    key.frequency = records.frequency
    this.#listener.add(key)
    records.endKey()
    this.#lastKey = name
    this.#keyCount++
  }

  #factsOf({ version, fields, libraries, madeAtMs }: RdbRecords, hasChecksum: boolean): RdbFileFacts {
    const [valkey, redis] = [fields.get('valkey-ver'), fields.get('redis-ver')]
    const release = valkey ?? redis
    return {
      path: this.#path,
      sizeBytes: this.#source.at,
      version,
      server:
        release && `${valkey === undefined ? 'Redis' : 'Valkey'} ${exactText(cutBytes(release, MAX_SHOWN_BYTES))}`,
      madeAtMs,
      usedMemoryBytes: Number(fields.get('used-mem')) || undefined,
      keyCount: this.#keyCount + this.#smallKeys.count,
      libraryCount: libraries.length,
      hasChecksum,
      hasMore: !this.#source.isAtEnd,
    }
  }

  #explained(error: RdbFormatError): Message {
    const [path, offset] = [this.#path, this.#recordAt]
    const after = this.#lastKey === undefined ? undefined : exactText(cutBytes(this.#lastKey, MAX_SHOWN_BYTES))
    if (offset < HEADER_BYTES) return rdbMessages.noRdb(path)
    if (error instanceof RdbChecksumError) return rdbMessages.wrongChecksum(path, offset + 1)
    if (error.fault === 'truncated') return rdbMessages.cutShort(path, this.#source.at, offset, after)
    return rdbMessages.damaged(path, offset, after, error.message)
  }
}
