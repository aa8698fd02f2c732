import type { Bytes } from '../../../shared/bytes.ts'
import { ByteSink } from './byte-sink.ts'
import { Crc64 } from './crc64.ts'
import type { EntryOnItsWay } from './entry-on-its-way.ts'
import { FIELD_EXPIRIES, fieldExpiriesText } from './field-expiries.ts'
import { writeLength } from './length.ts'
import { OPCODE, RDB_VERSION } from './object-type.ts'
import { writeObject } from './object-writer.ts'
import type { RdbEntry } from './rdb-entry.ts'
import { writeString } from './string-encoding.ts'

/** How a file is written: compressed (rdbcompression), and with a checksum (rdbchecksum). */
export interface RdbFormat {
  readonly compresses: boolean
  readonly hasChecksum: boolean
}

const USUAL_FORMAT: RdbFormat = { compresses: true, hasChecksum: true }

/**
 * Writes a whole RDB file (version 10) piece by piece: header, then entries of any database in any order, then the end.
 * Source: rdb.c, rdbSaveRio.
 */
export class RdbWriter {
  private readonly sink = new ByteSink(64 * 1024)
  private readonly objects = new ByteSink(4 * 1024)
  private readonly crc = new Crc64()
  private selectedDb = -1
  private readonly hasChecksum: boolean

  constructor({ compresses, hasChecksum }: RdbFormat = USUAL_FORMAT) {
    this.sink.compresses = compresses
    this.objects.compresses = compresses
    this.hasChecksum = hasChecksum
  }

  /** Magic, version and auxiliary fields, such as `redis-ver` or `repl-id`. */
  writeHeader(auxiliary: Iterable<readonly [Bytes, Bytes]>): void {
    this.sink.bytes(`REDIS${String(RDB_VERSION).padStart(4, '0')}`)
    for (const [name, text] of auxiliary) this.writeAuxiliary(name, text)
  }

  private writeAuxiliary(name: Bytes, text: Bytes): void {
    this.sink.byte(OPCODE.aux)
    writeString(this.sink, name)
    writeString(this.sink, text)
  }

  /** Writes a library of functions as source code (SAVE keeps libraries beside the keys). */
  writeFunction(source: Bytes): void {
    this.sink.byte(OPCODE.function2)
    writeString(this.sink, source)
  }

  /** Writes how many keys a database will have, so that readers can size their tables. */
  writeSizes(dbIndex: number, keyCount: number, expiringCount: number): void {
    this.select(dbIndex)
    this.sink.byte(OPCODE.resizeDb)
    writeLength(this.sink, keyCount)
    writeLength(this.sink, expiringCount)
  }

  writeEntry(dbIndex: number, entry: RdbEntry): void {
    this.writePlace(dbIndex, entry)
    // The key comes between the type byte and the value, and only the writer of the value knows the type.
    writeObject(this.objects, entry.value, (type) => {
      this.sink.byte(type)
      writeString(this.sink, entry.key)
    })
    this.sink.raw(this.objects.view())
    this.objects.reset()
    const expiries = fieldExpiriesText(dbIndex, entry.key, entry.value)
    if (expiries !== undefined) this.writeAuxiliary(FIELD_EXPIRIES, expiries)
  }

  /** Starts a key whose value is written part by part. Nothing else may be written before its last part. */
  begin({ dbIndex, entry, value }: EntryOnItsWay): void {
    this.writePlace(dbIndex, entry)
    this.sink.byte(value.type)
    writeString(this.sink, entry.key)
    writeLength(this.sink, value.count)
  }

  /** Writes the next part of that key. Returns false if there is none. */
  writeNext(entry: EntryOnItsWay): boolean {
    if (entry.value.next(this.sink)) return true
    const expiries = entry.nextExpiries()
    if (expiries !== undefined) this.writeAuxiliary(FIELD_EXPIRIES, expiries)
    return expiries !== undefined
  }

  /** Adds entries that another writer has written. */
  append(entries: Buffer): void {
    this.sink.raw(entries)
    this.forgetDatabase()
  }

  /** Makes the next entry name its database again. */
  forgetDatabase(): void {
    this.selectedDb = -1
  }

  /** Writes the end mark and the checksum. Nothing may be written after that. */
  writeEnd(): void {
    this.sink.byte(OPCODE.eof)
    this.checksum(this.sink.view())
    this.finished = this.crc.littleEndian()
  }

  private finished: Buffer | undefined

  /** Bytes that have been written but not taken yet. */
  get pendingBytes(): number {
    return this.sink.length
  }

  /** Returns what has been written since the last call. */
  take(): Buffer {
    const chunk = this.sink.take()
    if (this.finished === undefined) {
      this.checksum(chunk)
      return chunk
    }
    return Buffer.concat([chunk, this.finished])
  }

  /** Without a checksum, the file ends with zeros in its place. */
  private checksum(chunk: Buffer): void {
    if (this.hasChecksum) this.crc.update(chunk)
  }

  /** Writes the database and the expiry, which come before the type. */
  private writePlace(dbIndex: number, { expiresAtMs }: RdbEntry): void {
    this.select(dbIndex)
    if (expiresAtMs === undefined) return
    this.sink.byte(OPCODE.expireTimeMs)
    this.sink.int64LE(BigInt(expiresAtMs))
  }

  private select(dbIndex: number): void {
    if (dbIndex === this.selectedDb) return
    this.selectedDb = dbIndex
    this.sink.byte(OPCODE.selectDb)
    writeLength(this.sink, dbIndex)
  }
}
