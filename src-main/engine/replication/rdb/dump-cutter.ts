import type { Bytes } from '../../../shared/bytes.ts'
import { ByteSource } from './byte-source.ts'
import { Crc64 } from './crc64.ts'
import { readLength } from './length.ts'
import { isKeyMeta, objectTypeOf, OPCODE } from './object-type.ts'
import { corrupt, RdbChecksumError, RdbFormatError } from './rdb-format-error.ts'
import { skipObject } from './skip-object.ts'
import { skipKeyMeta, skipModuleAuxiliary, skipSlotImport, skipSlotInfo } from './skipped-hints.ts'
import { readString } from './string-encoding.ts'

export interface DumpedKey {
  readonly database: number
  readonly key: Bytes
  /** As DUMP of the server that wrote the file would return it. */
  readonly dump: Bytes
  readonly expiresAtMs: number | undefined
}

const FIRST_VERSION_WITH_CHECKSUM = 5

/** Cuts an RDB file into what RESTORE takes. Values stay as their server wrote them, so nothing is lost that this engine doesn't know. */
export class DumpCutter {
  /** When the snapshot was made, if the file says so. Known before the first key. */
  madeAtMs: number | undefined
  /** The code of each function library. They come before the first key. */
  readonly libraries: Bytes[] = []
  private version: number | undefined
  private database = 0
  private expiresAtMs: number | undefined
  private isOver = false
  private readonly checksum = new Crc64()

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
        if (this.version === undefined) this.version = readVersion(source)
        else this.readRecord(source, this.version, keys)
        this.checksum.update(buffer, start, source.at)
      }
    } catch (error) {
      if (source.missingBytes === 0) throw error
    }
    return { keys, rest: buffer.subarray(start) }
  }

  /** Changes nothing unless the whole record is there. */
  private readRecord(source: ByteSource, version: number, keys: DumpedKey[]): unknown {
    const code = source.byte()
    switch (code) {
      case OPCODE.selectDb:
        return (this.database = readLength(source))
      case OPCODE.expireTime:
        return (this.expiresAtMs = source.uint32LE() * 1000)
      case OPCODE.expireTimeMs:
        return (this.expiresAtMs = Number(source.int64LE()))
      case OPCODE.aux:
        return this.noteField(readString(source), readString(source))
      case OPCODE.function2:
        return this.libraries.push(readString(source))
      case OPCODE.resizeDb:
        return [readLength(source), readLength(source)]
      case OPCODE.idle:
        return readLength(source)
      case OPCODE.freq:
        return source.byte()
      case OPCODE.moduleAux:
        return skipModuleAuxiliary(source)
      case OPCODE.slotInfo:
        return skipSlotInfo(source)
      case OPCODE.slotImport:
        return isKeyMeta(code, version) ? keys.push(this.readKey(source, code, version)) : skipSlotImport(source)
      case OPCODE.eof:
        return this.readEnd(source, version)
      default:
        return keys.push(this.readKey(source, code, version))
    }
  }

  private noteField(name: Bytes, value: Bytes): void {
    if (name === 'ctime') this.madeAtMs = Number(value) * 1000
  }

  /** In a payload as in a file, what modules have attached to a key stands before its type. */
  private readKey(source: ByteSource, code: number, version: number): DumpedKey {
    const headStart = source.at - 1
    let typeByte = code
    if (isKeyMeta(code, version)) {
      skipKeyMeta(source)
      typeByte = source.byte()
    }
    const head = source.buffer.subarray(headStart, source.at)
    const key = readString(source)
    const start = source.at
    skipObject(source, objectTypeOf(typeByte, version))
    const body = Buffer.concat([head, source.buffer.subarray(start, source.at), Buffer.of(version & 255, version >> 8)])
    const { database, expiresAtMs } = this
    this.expiresAtMs = undefined
    return {
      database,
      key,
      expiresAtMs,
      dump: body.latin1Slice() + new Crc64().update(body).littleEndian().latin1Slice(),
    }
  }

  private readEnd(source: ByteSource, version: number): void {
    // A server with `rdbchecksum no` writes 0.
    const given = version < FIRST_VERSION_WITH_CHECKSUM ? 0n : BigInt.asUintN(64, source.int64LE())
    const { value } = this.checksum.update(Buffer.of(OPCODE.eof))
    if (given !== 0n && given !== value) throw new RdbChecksumError(value, given)
    this.isOver = true
  }
}

function readVersion(source: ByteSource): number {
  const digits = /^(?:REDIS|VALKEY)(\d+)$/.exec(source.bytes(9))?.[1]
  if (digits === undefined) throw corrupt('it is no RDB file; if it is compressed, unpack it first')
  return Number(digits)
}
