import { crc32 } from 'node:zlib'
import { keySlot } from '../../engine/key-slot.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { KeyFile } from './backup-folder.ts'
import { batchesOf } from './key-files.ts'
import type { KeyBatch, StoredKey } from './stored-key.ts'

const CHECKSUM_BYTES = 8
const VALUE_BITS = 20n
const NAME_BITS = 44
/** Far more than chance would give. */
const MOST_SUSPECTS = 1_000_000

/** Notices RDB files that have different values of one key, of which a restore could keep either. It needs eight bytes for each key. */
export class SnapshotOverlap {
  /** A hash of the key's name, then one of its value. */
  private hashes = new BigUint64Array(1024)
  private count = 0

  add({ database, keys }: KeyBatch): void {
    if (this.count + keys.length > this.hashes.length) {
      const grown = new BigUint64Array(2 * (this.count + keys.length))
      grown.set(this.hashes)
      this.hashes = grown
    }
    for (const { key, dump } of keys) this.hashes[this.count++] = (nameHash(database, key) << VALUE_BITS) | BigInt.asUintN(Number(VALUE_BITS), BigInt(crc32(checksumOf(dump))))
  }

  /** Call it after the last keys. Two names may have one hash, so the files are read again if there are suspects. @throws TribRefusal */
  async refuseDifferences(folder: string, files: readonly KeyFile[]): Promise<void> {
    const suspects = this.suspects()
    if (suspects.size === 0) return
    const seen = new Map<string, { readonly name: string; readonly checksum: string }>()
    for (const file of files) {
      for await (const { database, keys } of batchesOf(folder, file)) {
        for (const { key, dump } of keys.filter((one) => suspects.has(nameHash(database, one.key)))) {
          const earlier = seen.get(`${database} ${key}`) ?? { name: file.name, checksum: checksumOf(dump) }
          if (earlier.checksum !== checksumOf(dump)) throw differentValues(earlier.name, file.name, key)
          seen.set(`${database} ${key}`, earlier)
        }
      }
    }
  }

  private suspects(): Set<bigint> {
    const sorted = this.hashes.subarray(0, this.count).sort()
    const suspects = new Set<bigint>()
    for (let i = 1; i < sorted.length && suspects.size < MOST_SUSPECTS; i++) {
      if (sorted[i] !== sorted[i - 1] && sorted[i]! >> VALUE_BITS === sorted[i - 1]! >> VALUE_BITS) suspects.add(sorted[i]! >> VALUE_BITS)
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

function differentValues(oneFile: string, otherFile: string, key: StoredKey['key']): TribRefusal {
  return new TribRefusal('BAD_ARGUMENT', [`[ERR] ${oneFile} and ${otherFile} have different values of ${keyText(key)}. Nothing was restored.`, '      Keep one snapshot of each server in the folder, or restore them from two folders, the newer one first.'])
}
