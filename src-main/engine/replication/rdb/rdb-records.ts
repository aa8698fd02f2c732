import type { Bytes } from '../../../shared/bytes.ts'
import type { ByteSource } from './byte-source.ts'
import { FIELD_EXPIRIES, type FieldExpiries, readFieldExpiries } from './field-expiries.ts'
import { readLength } from './length.ts'
import { isKeyMeta, OPCODE } from './object-type.ts'
import { corrupt, RdbChecksumError } from './rdb-format-error.ts'
import { skipKeyMeta, skipModuleAuxiliary, skipSlotImport, skipSlotInfo } from './skipped-hints.ts'
import { readString } from './string-encoding.ts'

const FIRST_VERSION_WITH_CHECKSUM = 5
const KEPT_FIELDS: ReadonlySet<Bytes> = new Set(['redis-ver', 'valkey-ver', 'used-mem'])

/** Reads what an RDB file has around its keys, for those who read the values themselves. */
export class RdbRecords {
  readonly version: number
  /** When the snapshot was made, if the file says so. */
  madeAtMs: number | undefined
  database = 0
  /** Of the key that comes next. */
  expiresAtMs: number | undefined
  /** Its LFU counter. */
  frequency: number | undefined
  /** Auxiliary fields about the server that wrote the file. They come before the first key. */
  readonly fields = new Map<Bytes, Bytes>()
  /** The code of each function library. They come before the first key. */
  readonly libraries: Bytes[] = []

  /** A built-in node writes them after their hash. */
  onFieldExpiries: ((expiries: FieldExpiries) => void) | undefined

  /** Reads the header. @throws RdbFormatError */
  constructor(source: ByteSource) {
    const digits = /^(?:REDIS|VALKEY)(\d+)$/.exec(source.bytes(9))?.[1]
    if (digits === undefined) throw corrupt('it is no RDB file; if it is compressed, unpack it first')
    this.version = Number(digits)
  }

  /**
   * Reads one record, but of a key only what stands before its name. Changes nothing unless all of that is there.
   * @returns the type byte of a key, after which the caller reads its name and value and calls `endKey`; `end` before the checksum
   * @throws RdbFormatError
   */
  next(source: ByteSource): number | 'end' | undefined {
    const code = source.byte()
    if (code < OPCODE.slotImport) return code
    if (code === OPCODE.eof) return 'end'
    if (isKeyMeta(code, this.version)) {
      skipKeyMeta(source)
      return source.byte()
    }
    this.readOther(source, code)
    return undefined
  }

  endKey(): void {
    this.expiresAtMs = this.frequency = undefined
  }

  /**
   * @param counted the checksum of all bytes so far
   * @returns false if the file has none, as with `rdbchecksum no`
   * @throws RdbFormatError
   */
  verifyChecksum(source: ByteSource, counted: bigint): boolean {
    const given = this.version < FIRST_VERSION_WITH_CHECKSUM ? 0n : BigInt.asUintN(64, source.int64LE())
    if (given !== 0n && given !== counted) throw new RdbChecksumError(counted, given)
    return given !== 0n
  }

  private readOther(source: ByteSource, code: number): unknown {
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
        return (this.frequency = source.byte())
      case OPCODE.moduleAux:
        return skipModuleAuxiliary(source)
      case OPCODE.slotInfo:
        return skipSlotInfo(source)
      case OPCODE.slotImport:
        return skipSlotImport(source)
      default:
        throw corrupt('functions of a 7.0 release candidate cannot be read')
    }
  }

  private noteField(name: Bytes, value: Bytes): void {
    if (name === 'ctime') this.madeAtMs = /^\d{1,12}$/.test(value) ? Number(value) * 1000 : undefined
    if (name === FIELD_EXPIRIES) this.onFieldExpiries?.(readFieldExpiries(value))
    if (KEPT_FIELDS.has(name)) this.fields.set(name, value)
  }
}
