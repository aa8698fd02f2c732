import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { KeyBatch } from './stored-key.ts'

/** So many keys of each file are remembered. Two snapshots of one server share most of theirs. */
const SAMPLE_KEYS = 20_000
const CHECKSUM_BYTES = 8

/** Notices RDB files that have different values of one key, of which a restore could keep either. */
export class SnapshotOverlap {
  private readonly seen = new Map<string, { readonly name: string; readonly checksum: string }>()
  private readonly sampleSizes = new Map<string, number>()

  /** @throws TribRefusal */
  add(name: string, { database, keys }: KeyBatch): void {
    const sampleSize = this.sampleSizes.get(name) ?? 0
    this.sampleSizes.set(name, sampleSize + keys.length)
    for (const { key, dump } of keys) {
      const [id, checksum] = [`${database} ${key}`, dump.slice(-CHECKSUM_BYTES)]
      const earlier = this.seen.get(id)
      if (earlier === undefined && sampleSize < SAMPLE_KEYS) this.seen.set(id, { name, checksum })
      if (earlier === undefined || earlier.checksum === checksum) continue
      throw new TribRefusal('BAD_ARGUMENT', [`[ERR] ${earlier.name} and ${name} have different values of ${keyText(key)}. Nothing was restored.`, '      Keep one snapshot of each server in the folder, or restore them from two folders, the newer one first.'])
    }
  }
}
