import type { Bytes } from '../../../shared/bytes.ts'
import { HashValue } from '../../keyspace/types/hash-value.ts'
import { ByteSource } from './byte-source.ts'
import { Crc64 } from './crc64.ts'
import { decodeDumpPayload, dumpPayloadBytes } from './dump-payload.ts'
import type { FieldExpiries } from './field-expiries.ts'
import { objectTypeOf, OPCODE } from './object-type.ts'
import { corrupt, RdbFormatError } from './rdb-format-error.ts'
import { RdbRecords } from './rdb-records.ts'
import { skipObject } from './skip-object.ts'
import { readString } from './string-encoding.ts'

export interface DumpedKey {
  readonly database: number
  readonly key: Bytes
  /** As DUMP of the server that wrote the file would return it. */
  readonly dump: Bytes
  readonly expiresAtMs: number | undefined
}

/** Cuts an RDB file into what RESTORE takes. Values stay as their server wrote them, so nothing is lost that this engine doesn't know. */
export class DumpCutter {
  private records: RdbRecords | undefined
  private isOver = false
  /** The last key is held back, since the expiries of its fields may follow it. */
  private last: DumpedKey | undefined
  private lastExpiries: FieldExpiries[] = []
  private readonly checksum = new Crc64()

  /** When the snapshot was made, if the file says so. Known before the first key. */
  get madeAtMs(): number | undefined {
    return this.records?.madeAtMs
  }

  /** The code of each function library. They come before the first key. */
  get libraries(): readonly Bytes[] {
    return this.records?.libraries ?? []
  }

  /** The checksum comes last, so keys can be trusted only once this has ended. @throws RdbFormatError */
  async *keysIn(chunks: AsyncIterable<Buffer>): AsyncGenerator<DumpedKey[]> {
    let unread: Buffer[] = []
    let wantedBytes = 0
    for await (const chunk of chunks) {
      unread.push(chunk)
      if ((wantedBytes -= chunk.length) > 0) continue
      const { keys, rest } = this.cut(Buffer.concat(unread))
      yield keys
      // An unfinished value is read again from its start. Waiting for as much again keeps that from taking quadratic time.
      wantedBytes = rest.length
      unread = [rest]
    }
    yield this.cut(Buffer.concat(unread)).keys
    if (!this.isOver) throw new RdbFormatError('truncated', 'it is cut short')
  }

  private cut(buffer: Buffer): { keys: DumpedKey[]; rest: Buffer } {
    const source = new ByteSource(buffer, { hasMore: true })
    const keys: DumpedKey[] = []
    let start = 0
    try {
      for (; !this.isOver; start = source.at) {
        if (this.records === undefined) this.readHeader(source)
        else this.readRecord(source, this.records, keys)
        this.checksum.update(buffer, start, source.at)
      }
    } catch (error) {
      if (source.missingBytes === 0) throw error
    }
    return { keys, rest: buffer.subarray(start) }
  }

  private readHeader(source: ByteSource): void {
    this.records = new RdbRecords(source)
    this.records.onFieldExpiries = (expiries) => this.lastExpiries.push(expiries)
  }

  /** Changes nothing unless the whole record is there. */
  private readRecord(source: ByteSource, records: RdbRecords, keys: DumpedKey[]): void {
    const start = source.at
    const found = records.next(source)
    if (found === undefined) return
    if (found === 'end') records.verifyChecksum(source, new Crc64(this.checksum).update(Buffer.of(OPCODE.eof)).value)
    const next = found === 'end' ? undefined : readKey(source, records, found, start)
    if (this.lastExpiries.length > 0) keys.push(withFieldExpiries(this.last, this.lastExpiries.splice(0)))
    else if (this.last !== undefined) keys.push(this.last)
    this.last = next
    this.isOver = found === 'end'
  }
}

function withFieldExpiries(dumped: DumpedKey | undefined, parts: readonly FieldExpiries[]): DumpedKey {
  const isOwn = parts.every(({ dbIndex, key }) => dbIndex === dumped?.database && key === dumped.key)
  const hash = isOwn ? decodeDumpPayload(Buffer.from(dumped!.dump, 'latin1')) : undefined
  if (!(hash instanceof HashValue)) throw corrupt("field expiries don't follow their hash")
  for (const { fields } of parts) for (const [field, atMs] of fields) if (hash.has(field)) hash.setExpiry(field, atMs)
  return { ...dumped!, dump: dumpPayloadBytes(hash) }
}

/** In a payload as in a file, what modules have attached to a key stands before its type. */
function readKey(source: ByteSource, records: RdbRecords, typeByte: number, headStart: number): DumpedKey {
  const { version, database, expiresAtMs } = records
  const head = source.buffer.subarray(headStart, source.at)
  const key = readString(source)
  const start = source.at
  skipObject(source, objectTypeOf(typeByte, version))
  const body = Buffer.concat([head, source.buffer.subarray(start, source.at), Buffer.of(version & 255, version >> 8)])
  records.endKey()
  return {
    database,
    key,
    expiresAtMs,
    dump: body.latin1Slice() + new Crc64().update(body).littleEndian().latin1Slice(),
  }
}
