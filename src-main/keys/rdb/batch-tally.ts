import { typeOfByte } from '../../engine/replication/rdb/payload-facts.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { CRC16_TABLES, SLOT_COUNT } from '../../shared/key-slot.ts'
import { Amounts } from '../sizes/amounts.ts'
import { MAX_PREFIX_BYTES, type ShardTally, type TallyRules } from '../sizes/shard-tally.ts'
import type { ScannedKey } from './scanned-key.ts'

const OPEN_BRACE = 0x7b
const PREFIX_PLACES = 1024

/** Counts keys by slot, type and prefix from the bytes of their names, without making a string of each, and adds the sums to a tally. */
export class BatchTally {
  readonly #tally: ShardTally
  /** -1 for a separator of several bytes. */
  readonly #separator: number
  readonly #depth: number
  readonly #types = new Amounts(256)
  /** A prefix has its place by its CRC, and displaces another that has the same. */
  readonly #prefixes = new Amounts(PREFIX_PLACES)
  readonly #prefixNames: Bytes[] = Array.from({ length: PREFIX_PLACES }, () => '')

  constructor(tally: ShardTally, { separator, depth }: TallyRules) {
    this.#tally = tally
    this.#separator = separator.length === 1 ? separator.charCodeAt(0) : -1
    this.#depth = depth
  }

  /** @returns false for a name that takes more, such as one with a hash tag; then nothing is counted */
  tryAdd({ bytes, start, end, typeByte }: ScannedKey, sizeBytes: number): boolean {
    const separator = this.#separator
    const table = CRC16_TABLES
    let crc = 0
    let prefixCrc = 0
    let prefixEnd = start
    for (let at = start, levelsLeft = this.#depth; at < end; at++) {
      const byte = bytes[at]!
      if (byte === OPEN_BRACE) return false
      crc = ((crc << 8) & 0xffff) ^ table[(crc >> 8) ^ byte]!
      if (byte !== separator || levelsLeft-- <= 0) continue
      prefixCrc = crc
      prefixEnd = at + 1
    }
    if (separator === -1 || prefixEnd - start > MAX_PREFIX_BYTES) return false
    const place = prefixCrc & (PREFIX_PLACES - 1)
    if (!isText(bytes, start, prefixEnd, this.#prefixNames[place]!)) {
      this.#flushPrefix(place)
      this.#prefixNames[place] = bytes.latin1Slice(start, prefixEnd)
    }
    this.#prefixes.add(place, sizeBytes)
    this.#tally.slots.add(crc & (SLOT_COUNT - 1), sizeBytes)
    this.#types.add(typeByte, sizeBytes)
    return true
  }

  flush(): void {
    const tally = this.#tally
    for (let place = 0; place < PREFIX_PLACES; place++) this.#flushPrefix(place)
    for (let typeByte = 0; typeByte < 256; typeByte++) {
      const { keyCount, sizeBytes } = this.#types.at(typeByte)
      if (keyCount > 0) tally.addToType(typeOfByte(typeByte), sizeBytes, keyCount)
      this.#types.clear(typeByte)
    }
  }

  #flushPrefix(place: number): void {
    const { keyCount, sizeBytes } = this.#prefixes.at(place)
    if (keyCount > 0) this.#tally.prefixes.add(this.#prefixNames[place]!, sizeBytes, keyCount)
    this.#prefixes.clear(place)
  }
}

function isText(bytes: Buffer, start: number, end: number, text: Bytes): boolean {
  if (text.length !== end - start) return false
  for (let at = start; at < end; at++) if (bytes[at] !== text.charCodeAt(at - start)) return false
  return true
}
