import type { Bytes } from '../../shared/bytes.ts'
import type { KeyFile } from '../backup/backup-folder.ts'
import { batchesOf, livingKeys } from '../backup/key-files.ts'
import { hasExpiringFields, typeOfPayload } from '../../engine/replication/rdb/payload-facts.ts'
import { lookAtKeys, type SampledKey } from '../key-sample.ts'
import { scanKeys } from '../key-scan.ts'
import type { RestoreKeysStep } from '../plan/step.ts'
import { refuseStopped } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import type { ComingKeys } from './expectation.ts'
import { SlotTally } from './slot-tally.ts'

/** A type's sample is halved when it reaches this size. */
const MAX_OF_A_TYPE = 4000

interface TypeSample {
  keys: SampledKey[]
  seenCount: number
  stride: number
}

class Listing {
  private keyCount = 0
  private readonly tally = new SlotTally()
  private readonly byType = new Map<Bytes, TypeSample>()

  add(one: SampledKey): void {
    this.keyCount++
    if (one.endsAtMs === undefined) this.tally.add(one.database, one.key)
    const sample = this.byType.get(one.type) ?? { keys: [], seenCount: 0, stride: 1 }
    this.byType.set(one.type, sample)
    if (sample.seenCount++ % sample.stride !== 0 || sample.keys.push(one) < MAX_OF_A_TYPE) return
    sample.keys = sample.keys.filter((_, i) => i % 2 === 0)
    sample.stride *= 2
  }

  addName(key: Bytes): void {
    this.keyCount++
    this.tally.add(0, key)
  }

  result(): ComingKeys {
    const sample = new Map(
      [...this.byType.values()].flatMap(({ keys }) => keys).map((one) => [`${one.database} ${one.key}`, one]),
    )
    return { keyCount: this.keyCount, lastingCounts: this.tally.counts(), sample: [...sample.values()] }
  }
}

/** @throws TribRefusal */
export async function keysOfFiles(
  { folder, renewsTtl }: RestoreKeysStep,
  files: readonly KeyFile[],
  signal: AbortSignal | undefined,
): Promise<ComingKeys> {
  const listing = new Listing()
  for (const file of files) {
    for await (const { database, keys } of batchesOf(folder, file)) {
      refuseStopped(signal)
      const nowMs = Date.now()
      for (const { key, dump, ttlMs, endsAtMs: savedEndMs } of livingKeys(keys, { renewsTtl })) {
        const endsAtMs = ttlMs === 0 ? undefined : renewsTtl || savedEndMs === undefined ? nowMs + ttlMs : savedEndMs
        // All fields of such a hash may expire, so it counts as due.
        listing.add({ database, key, type: typeOfPayload(dump), endsAtMs: hasExpiringFields(dump) ? nowMs : endsAtMs })
      }
    }
  }
  return listing.result()
}

/**
 * The keys of a server's selected database, which go to database 0.
 * @param moved keys that an earlier process has taken from there; only their names are known
 * @throws TribRefusal, ConnectFailure
 */
export async function keysOfServer(
  source: TribNode,
  signal: AbortSignal | undefined,
  moved: Iterable<Bytes> = [],
): Promise<ComingKeys> {
  const listing = new Listing()
  for (const key of moved) listing.addName(key)
  for await (const keys of scanKeys(source)) {
    refuseStopped(signal)
    for (const one of await lookAtKeys(source, keys))
      if (one !== undefined && one.type !== 'none') listing.add({ ...one, database: 0 })
  }
  return listing.result()
}
