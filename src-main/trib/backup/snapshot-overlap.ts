import { crc32 } from 'node:zlib'
import { keySlot } from '../../shared/key-slot.ts'
import { backupMessages } from '../messages/backup.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { KeyFile } from './backup-folder.ts'
import { batchesOf } from './key-files.ts'
import type { KeyBatch, StoredKey } from './stored-key.ts'

const CHECKSUM_BYTES = 8
const VALUE_BITS = 20n
const NAME_BITS = 44
/** Far more than chance would give. */
const MAX_SUSPECTS = 1_000_000
/** Before Redis 7.0, a replica computes expiry times by its own clock. */
const EXPIRY_TOLERANCE_MS = 2000

interface Found {
  readonly fileName: string
  readonly checksum: string
  /** 0 for no expiry. */
  readonly endsAtMs: number
}

/** Notices RDB files that have different values or expiries of one key, of which a restore could keep either. It needs eight bytes for each key. */
export class SnapshotOverlap {
  /** A hash of the key's name, then one of its value and expiry. */
  private hashes = new BigUint64Array(1024)
  private count = 0

  add({ database, keys }: KeyBatch): void {
    if (this.count + keys.length > this.hashes.length) {
      const grown = new BigUint64Array(2 * (this.count + keys.length))
      grown.set(this.hashes)
      this.hashes = grown
    }
    for (const one of keys) this.hashes[this.count++] = (nameHash(database, one.key) << VALUE_BITS) | valueHash(one)
  }

  /** Call it after the last keys. Two names may have one hash, so the files are read again if there are suspects. @throws TribRefusal */
  async refuseDifferences(folder: string, files: readonly KeyFile[]): Promise<void> {
    const suspects = this.suspects()
    if (suspects.size === 0) return
    const seen = new Map<string, Found>()
    for (const file of files) {
      for await (const { database, keys } of batchesOf(folder, file)) {
        for (const { key, dump, endsAtMs = 0 } of keys.filter((one) => suspects.has(nameHash(database, one.key)))) {
          const found = { fileName: file.name, checksum: checksumOf(dump), endsAtMs }
          const earlier = seen.get(`${database} ${key}`) ?? found
          refuseDifferent(key, earlier, found)
          seen.set(`${database} ${key}`, earlier)
        }
      }
    }
  }

  private suspects(): Set<bigint> {
    const sorted = this.hashes.subarray(0, this.count).sort()
    const suspects = new Set<bigint>()
    for (let i = 1; i < sorted.length && suspects.size < MAX_SUSPECTS; i++) {
      if (sorted[i] !== sorted[i - 1] && sorted[i]! >> VALUE_BITS === sorted[i - 1]! >> VALUE_BITS)
        suspects.add(sorted[i]! >> VALUE_BITS)
    }
    return suspects
  }
}

function nameHash(database: number, key: StoredKey['key']): bigint {
  return BigInt.asUintN(NAME_BITS, BigInt(keySlot(key) * 2 ** 32 + crc32(`${database} ${key}`)))
}

function checksumOf(dump: StoredKey['dump']): string {
  return dump.slice(-CHECKSUM_BYTES)
}

function valueHash({ dump, endsAtMs = 0 }: StoredKey): bigint {
  return BigInt.asUintN(Number(VALUE_BITS), BigInt(crc32(`${checksumOf(dump)} ${endsAtMs}`)))
}

function refuseDifferent(key: StoredKey['key'], one: Found, other: Found): void {
  const hasSameValue = one.checksum === other.checksum
  if (hasSameValue && Math.abs(one.endsAtMs - other.endsAtMs) <= EXPIRY_TOLERANCE_MS) return
  throw new TribRefusal('BAD_ARGUMENT', [
    backupMessages.snapshotsDiffer(one.fileName, other.fileName, hasSameValue, keyText(key)),
  ])
}
