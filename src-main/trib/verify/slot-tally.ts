import { crc32 } from 'node:zlib'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'

/** Each takes 8 bytes. Beyond this, the counts are too low, which raises no false alarm. */
const MAX_KEYS = 20_000_000

/**
 * How many different keys each slot has at least. SCAN may name a key twice, and so may several files. Keys are told apart by a checksum,
 * because their names would take much more memory.
 */
export class SlotTally {
  private readonly checksums = new Map<number, number[]>()
  private keyCount = 0

  add(database: number, key: Bytes): void {
    if (this.keyCount++ >= MAX_KEYS) return
    const slot = keySlot(key)
    const own = this.checksums.get(slot) ?? []
    own.push(crc32(key, database))
    this.checksums.set(slot, own)
  }

  counts(): Map<number, number> {
    return new Map([...this.checksums].map(([slot, own]) => [slot, new Set(own).size]))
  }
}
