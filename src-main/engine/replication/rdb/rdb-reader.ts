import type { Bytes } from '../../../shared/bytes.ts'
import { DEFAULT_ENCODING_LIMITS, type EncodingLimits } from '../../keyspace/encoding-limits.ts'
import { toWide, type WideInteger } from '../../keyspace/wide-integer.ts'
import { ByteSource } from './byte-source.ts'
import { Crc64 } from './crc64.ts'
import { integrityFailure } from './integrity-words.ts'
import { readLength, readUint64 } from './length.ts'
import { beginLargeObject, type ObjectInProgress } from './large-object.ts'
import { readObject } from './object-reader.ts'
import { isKeyMeta, isReadableVersion, objectTypeOf, OPCODE } from './object-type.ts'
import { corrupt, RdbChecksumError, RdbFormatError } from './rdb-format-error.ts'
import type { RdbEntry } from './rdb-entry.ts'
import { skipKeyMeta, skipModuleAuxiliary, skipSlotImport, skipSlotInfo } from './skipped-hints.ts'
import { readString } from './string-encoding.ts'

const HEADER = /^(?:REDIS(\d{4})|VALKEY(\d{3}))$/
const HEADER_BYTES = 9
const CHECKSUM_BYTES = 8
/** Files have had a checksum since version 5. */
const FIRST_CHECKED_VERSION = 5

/** This many parts of a large value make one item: some microseconds of work, like most other items. */
const PARTS_PER_ITEM = 8

/**
 * What a file holds, in the order of the file. `part`: a large value has been read in part. `dropped`: a key that can't
 * be loaded, with the reason in words.
 */
export type RdbItem =
  | { readonly kind: 'part' }
  | { readonly kind: 'auxiliary'; readonly name: Bytes; readonly text: Bytes }
  | { readonly kind: 'function'; readonly source: Bytes }
  | { readonly kind: 'sizes'; readonly dbIndex: number; readonly keyCount: number }
  | ({ readonly kind: 'entry'; readonly dbIndex: number } & RdbEntry)
  | {
      readonly kind: 'dropped'
      readonly dbIndex: number
      readonly key: Bytes
      readonly fault: 'empty' | 'unsupported'
      readonly why: string
    }

/**
 * Reads an RDB file of any supported version, one item at a time, so that other work can run between items during a
 * long load. The checksum is compared at the end mark, so all earlier items are provisional until the reader has
 * finished.
 * @throws RdbFormatError at the first contradiction
 * @returns the size of the file in bytes
 */
export function* readRdb(
  file: Buffer | Iterable<Buffer>,
  limits: Readonly<EncodingLimits> = DEFAULT_ENCODING_LIMITS,
): Generator<RdbItem, number, undefined> {
  const reader = new RdbReader(limits)
  const pieces = (Buffer.isBuffer(file) ? [file] : file)[Symbol.iterator]()
  for (let item = reader.next(); item !== 'end'; item = reader.next()) {
    if (item !== 'more') yield item
    else feed(reader, pieces.next())
  }
  return reader.takenBytes
}

function feed(reader: RdbReader, piece: IteratorResult<Buffer, unknown>): void {
  if (piece.done === true) reader.end()
  else reader.push(piece.value)
}

/**
 * Reads an RDB file whose bytes come in pieces, from a socket or a large file. An incomplete item is tried again once
 * at least half as many bytes again have come. In a large value, each element is such an item, so the elements before
 * it are not read again.
 */
export class RdbReader {
  private readonly limits: Readonly<EncodingLimits>
  private readonly verifiesChecksum: boolean
  private source = new ByteSource(Buffer.alloc(0), { hasMore: true })
  private waiting: Buffer[] = []
  private waitingBytes = 0
  /** How many more bytes are needed before another try can succeed. */
  private wantedBytes = HEADER_BYTES
  private hasEnded = false
  private version: number | undefined
  /** A large value that has been read in part. */
  private open: LargeEntry | undefined
  private readonly place: EntryPlace = { dbIndex: 0, expiresAtMs: undefined }
  private readonly checksum = new Crc64()
  /** The checksum covers `source` up to here. */
  private countedAt = 0
  private dropped = 0
  private isFinished = false

  /** Without `verifiesChecksum`, the checksum at the end is ignored (rdbchecksum no). */
  constructor(limits: Readonly<EncodingLimits> = DEFAULT_ENCODING_LIMITS, { verifiesChecksum = true } = {}) {
    this.limits = limits
    this.verifiesChecksum = verifiesChecksum
  }

  /** How many bytes of the file have been read. At the end, this is the size of the file. */
  get takenBytes(): number {
    return this.dropped + this.source.at
  }

  /** Bytes that have been pushed but not read yet. */
  get pendingBytes(): number {
    return this.source.remaining + this.waitingBytes
  }

  push(chunk: Buffer): void {
    this.waiting.push(chunk)
    this.waitingBytes += chunk.length
  }

  /** No more bytes will come: what is missing now is missing for good. */
  end(): void {
    this.hasEnded = true
  }

  /** Bytes after the file's end that were pushed with it. */
  rest(): Buffer {
    this.gather()
    return this.source.buffer.subarray(this.source.at)
  }

  /**
   * The next item; `more` if it is not complete yet; `end` if the file is complete and its checksum is right.
   * @throws RdbFormatError at the first contradiction
   */
  next(): RdbItem | 'more' | 'end' {
    if (this.isFinished) return 'end'
    if (this.waitingBytes > 0 && (this.hasEnded || this.waitingBytes >= this.wantedBytes)) this.gather()
    for (;;) {
      const start = this.source.at
      try {
        const item =
          this.open !== undefined
            ? this.readOn(this.open)
            : this.version === undefined
              ? this.readHeader()
              : this.readNext()
        if (item !== undefined) return item
      } catch (error) {
        // Data that is cut short inside a complete value (a listpack) is corrupt, and more bytes would not help.
        const { missingBytes } = this.source
        if (this.hasEnded || missingBytes === 0) throw error
        this.source.returnTo(start)
        this.wantedBytes = Math.max(missingBytes, this.source.remaining >> 1)
        if (this.waitingBytes < this.wantedBytes) return 'more'
        this.gather()
      }
    }
  }

  /** Joins the new bytes to those that have not been read yet. */
  private gather(): void {
    if (this.waitingBytes === 0) return
    const { source } = this
    this.checksum.update(source.buffer.subarray(this.countedAt, source.at))
    this.dropped += source.at
    const isAlone = source.remaining === 0 && this.waiting.length === 1
    const buffer = isAlone ? this.waiting[0]! : Buffer.concat([source.buffer.subarray(source.at), ...this.waiting])
    this.source = new ByteSource(buffer, { hasMore: !this.hasEnded })
    this.countedAt = 0
    this.waiting = []
    this.waitingBytes = 0
    this.wantedBytes = 1
  }

  private readHeader(): undefined {
    this.version = readVersion(this.source)
  }

  /** Reads one opcode and what belongs to it. Returns undefined if that gives no item. State only changes once all of it is there. */
  private readNext(): RdbItem | 'end' | undefined {
    const { source } = this
    const opcode = source.byte()
    switch (opcode) {
      case OPCODE.eof:
        if (this.version! >= FIRST_CHECKED_VERSION) this.verifyChecksum()
        this.isFinished = true
        return 'end'
      case OPCODE.selectDb:
        this.place.dbIndex = readLength(source)
        return undefined
      case OPCODE.resizeDb: {
        const keyCount = readLength(source)
        readLength(source)
        return { kind: 'sizes', dbIndex: this.place.dbIndex, keyCount }
      }
      case OPCODE.expireTime:
        this.place.expiresAtMs = source.intLE(4) * 1000
        return undefined
      case OPCODE.expireTimeMs:
        this.place.expiresAtMs = toWide(source.int64LE())
        return undefined
      case OPCODE.freq:
        source.skip(1)
        return undefined
      case OPCODE.idle:
        readUint64(source)
        return undefined
      case OPCODE.aux:
        return { kind: 'auxiliary', name: readString(source), text: readString(source) }
      case OPCODE.function2:
        return { kind: 'function', source: readString(source) }
      case OPCODE.moduleAux:
        skipModuleAuxiliary(source)
        return undefined
      case OPCODE.slotInfo:
        skipSlotInfo(source)
        return undefined
      case OPCODE.slotImport:
        if (isKeyMeta(opcode, this.version!)) skipKeyMeta(source)
        else skipSlotImport(source)
        return undefined
      case OPCODE.functionPreGa:
        throw corrupt('functions of a 7.0 release candidate cannot be read')
      default: {
        const type = objectTypeOf(opcode, this.version!)
        const entry = this.beginLargeEntry(type) ?? readEntry(source, type, this.place, this.limits)
        this.place.expiresAtMs = undefined
        return entry
      }
    }
  }

  private beginLargeEntry(type: number): RdbItem | undefined {
    const start = this.source.at
    const key = readString(this.source)
    const object = beginLargeObject(this.source, type, this.limits)
    if (object === undefined) {
      this.source.returnTo(start)
      return undefined
    }
    this.open = { ...this.place, key, type, object, parts: 0 }
    return PART
  }

  /** Reads the next part of a large value. Returns an item if that was the last part, or if enough parts have been read. */
  private readOn(entry: LargeEntry): RdbItem | undefined {
    const { dbIndex, key, type, object, expiresAtMs } = entry
    try {
      const value = object.next(this.source)
      if (value === undefined) return ++entry.parts % PARTS_PER_ITEM === 0 ? PART : undefined
      this.open = undefined
      return { kind: 'entry', dbIndex, key, value, expiresAtMs }
    } catch (error) {
      const item = dropped(error, type, dbIndex, key)
      this.open = undefined
      return item
    }
  }

  /** A checksum of all zeros means "written without a checksum" (rdbchecksum no). */
  private verifyChecksum(): void {
    const { source } = this
    const end = source.at
    const given = source.view(CHECKSUM_BYTES).readBigUInt64LE()
    const counted = this.checksum.update(source.buffer.subarray(this.countedAt, end)).value
    this.countedAt = end
    if (given !== 0n && given !== counted && this.verifiesChecksum) throw new RdbChecksumError(counted, given)
  }
}

const PART: RdbItem = { kind: 'part' }

interface LargeEntry extends Readonly<EntryPlace> {
  readonly key: Bytes
  readonly type: number
  readonly object: ObjectInProgress
  parts: number
}

/** What the opcodes before an entry said about it. */
interface EntryPlace {
  dbIndex: number
  expiresAtMs: WideInteger | undefined
}

function readVersion(source: ByteSource): number {
  const [, redis, valkey] = HEADER.exec(source.bytes(HEADER_BYTES)) ?? []
  const version = Number(redis ?? valkey ?? NaN)
  if (Number.isNaN(version)) throw corrupt('wrong signature')
  if (!isReadableVersion(version)) throw corrupt(`cannot read RDB version ${version}`)
  return version
}

function readEntry(
  source: ByteSource,
  type: number,
  { dbIndex, expiresAtMs }: EntryPlace,
  limits: Readonly<EncodingLimits>,
): RdbItem {
  const key = readString(source)
  try {
    return { kind: 'entry', dbIndex, key, value: readObject(source, type, limits), expiresAtMs }
  } catch (error) {
    return dropped(error, type, dbIndex, key)
  }
}

/** The item for a value that was read to its end but can't be kept. @throws any other error */
function dropped(error: unknown, type: number, dbIndex: number, key: Bytes): RdbItem {
  if (!(error instanceof RdbFormatError) || (error.fault !== 'empty' && error.fault !== 'unsupported'))
    throw withKey(error, type, key)
  return { kind: 'dropped', dbIndex, key, fault: error.fault, why: error.message }
}

/** Adds the key to the error about a value that contradicts itself or is too long. */
function withKey(error: unknown, type: number, key: Bytes): unknown {
  if (!(error instanceof RdbFormatError)) return error
  if (error.fault === 'too-long') return new RdbFormatError('too-long', `${error.message}, key '${key}'`)
  return error.fault === 'corrupt' ? corrupt(`${integrityFailure(type, error.message)}, key '${key}'`) : error
}
