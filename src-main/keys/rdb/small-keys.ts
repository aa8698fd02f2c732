import { STRING_ENCODING } from '../../engine/replication/rdb/length.ts'
import { isWithinLzfReach, lzfHead } from '../../engine/replication/rdb/lzf.ts'
import { OBJECT_TYPE as TYPE, OPCODE } from '../../engine/replication/rdb/object-type.ts'
import type { KeyListener, ScannedKey } from './scanned-key.ts'

const ENCODED = 0xc0
const LONG_LENGTH = 0x80
const LZF = ENCODED | STRING_ENCODING.lzf
const LISTPACK_HEADER_BYTES = 6
/** More than what stands before a name, and than what is looked at of a value. */
const HEAD_BYTES = 32

/**
 * The fast path of a scan. Most keys of a large file are a short string or one listpack, and this reads those straight from the buffer.
 * It stops at anything else, and so at anything damaged, which the general reader then takes.
 */
export class SmallKeys {
  readonly #key: ScannedKey
  readonly #listener: KeyListener
  readonly #header = new Uint8Array(LISTPACK_HEADER_BYTES)
  /** How many keys it has read. */
  count = 0

  constructor(key: ScannedKey, listener: KeyListener) {
    this.#key = key
    this.#listener = listener
  }

  /**
   * @param madeAtMs the time of the snapshot
   * @returns where it has stopped
   */
  read(bytes: Buffer, from: number, to: number, madeAtMs: number): number {
    const key = this.#key
    for (let next = from; ;) {
      if (next + HEAD_BYTES > to) return next
      let at = next
      const expires = bytes[at] === OPCODE.expireTimeMs
      if (expires) at += 9
      const frequency = bytes[at] === OPCODE.freq ? bytes[(at += 2) - 1] : undefined
      const typeByte = bytes[at++]!
      if (bytes[at]! >= LONG_LENGTH) return next
      const start = afterLength(bytes, at)
      const end = start + lengthAt(bytes, at)
      if (end + HEAD_BYTES > to) return next
      const after = typeByte === TYPE.string ? this.#string(bytes, end) : this.#listpack(bytes, end, typeByte)
      if (after === 0 || after > to) return next
      key.bytes = bytes
      key.start = start
      key.end = end
      key.typeByte = typeByte
      key.looseCount = 0
      key.moduleType = undefined
      key.leftMs = expires ? bytes.readUInt32LE(next + 1) + bytes.readInt32LE(next + 5) * 2 ** 32 - madeAtMs : Infinity
      key.frequency = frequency
      this.#listener.add(key)
      this.count++
      next = after
    }
  }

  /** @returns where the value ends, or 0 if it is not for this path */
  #string(bytes: Buffer, at: number): number {
    const key = this.#key
    const first = bytes[at]!
    if (first < LONG_LENGTH) return afterLength(bytes, at) + (key.length = key.textBytes = lengthAt(bytes, at))
    if (first === LZF) return this.#compressed(bytes, at + 1)
    if (first < ENCODED || first > LZF) return 0
    const sizeBytes = 1 << (first - ENCODED)
    key.length = key.textBytes = String(bytes.readIntLE(at + 1, sizeBytes)).length
    return at + 1 + sizeBytes
  }

  #compressed(bytes: Buffer, at: number): number {
    const plainAt = afterLength(bytes, at)
    if (bytes[at]! >= LONG_LENGTH || bytes[plainAt]! >= LONG_LENGTH) return 0
    const storedBytes = lengthAt(bytes, at)
    const plainBytes = lengthAt(bytes, plainAt)
    if (!isWithinLzfReach(storedBytes, plainBytes)) return 0
    this.#key.length = this.#key.textBytes = plainBytes
    return afterLength(bytes, plainAt) + storedBytes
  }

  #listpack(bytes: Buffer, at: number, typeByte: number): number {
    const isPaired = typeByte === TYPE.hashListpack || typeByte === TYPE.zsetListpack
    if (!isPaired && typeByte !== TYPE.setListpack) return 0
    const isCompressed = bytes[at] === LZF
    const end = bytes[at]! < LONG_LENGTH || isCompressed ? this.#string(bytes, at) : 0
    if (end === 0 || this.#key.textBytes < LISTPACK_HEADER_BYTES) return 0
    if (isCompressed) lzfHead(bytes, this.#header, afterLength(bytes, afterLength(bytes, at + 1)), end)
    const header = isCompressed ? this.#header : bytes
    const countAt = isCompressed ? 4 : afterLength(bytes, at) + 4
    const entryCount = header[countAt]! | (header[countAt + 1]! << 8)
    this.#key.length = isPaired ? entryCount / 2 : entryCount
    return entryCount === 0xffff ? 0 : end
  }
}

/** Of 6 or 14 bits. */
function lengthAt(bytes: Buffer, at: number): number {
  const first = bytes[at]!
  return first < 64 ? first : ((first & 63) << 8) | bytes[at + 1]!
}

function afterLength(bytes: Buffer, at: number): number {
  return at + (bytes[at]! < 64 ? 1 : 2)
}
