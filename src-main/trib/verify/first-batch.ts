import { mkdirSync, rmSync } from 'node:fs'
import { least } from '../../shared/extremes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { keyFilesIn } from '../backup/backup-folder.ts'
import { keepAside, unusedFolder } from '../backup/keep-aside.ts'
import type { SampledKey } from '../key-sample.ts'
import { verifyMessages } from '../messages/verify.ts'
import { keySizes } from '../mover/key-sizes.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { readableBytes } from '../read-portions.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { Comparison, type Compared, type ComparisonContext } from './comparison.ts'
import type { VerifiedScope } from './scope.ts'
import type { Snapshot } from './snapshot.ts'

/** A move with no more keys than this is its own first batch. */
const BATCH_KEYS = 200
/** What is saved of a first batch at most. */
const SAVED_BYTES = 64_000_000
const SAVED_KEY_BYTES = 4_000_000

/** The first slots of each atomic migration. Their keys stay on disk until they are verified. */
export class FirstBatches {
  private readonly firstFolder: string
  private readonly scope: VerifiedScope
  private readonly context: ComparisonContext
  /** By the lowest slot of each. */
  private readonly open = new Map<number, { readonly comparison: Comparison; readonly folder: string }>()

  constructor(firstFolder: string, scope: VerifiedScope, context: ComparisonContext) {
    this.firstFolder = firstFolder
    this.scope = scope
    this.context = context
  }

  /** Of the batches that are not verified. Several moves may be under way. */
  get folders(): string[] {
    return [...this.open.values()].map(({ folder }) => folder).filter((folder) => keyFilesIn(folder).length > 0)
  }

  /** @returns the slots that go first @throws TribRefusal, ConnectFailure */
  async begin({ sourceId, targetId, slots }: SlotMove, before: Snapshot): Promise<readonly number[]> {
    const batch = chooseFirstBatch(slots, new Map(before.counts), before.sample)
    if (batch.length === 0) return batch
    // A snapshot of its own, because the fewer commands clients send between the two, the fewer missing keys these can excuse.
    const comparison = await Comparison.begin(
      { ...this.scope, nodeIds: [sourceId, targetId], slots: batch, sampledSlots: batch },
      this.context,
    )
    const folder = unusedFolder(this.firstFolder)
    // Another move must not choose the same folder while this one reads its keys.
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    this.open.set(least(batch), { comparison, folder })
    await saveFirstBatch(await this.context.nodes.get(sourceId), comparison.before.sample, folder).catch(
      (error: unknown) => {
        if (!(error instanceof TribRefusal)) throw error
        this.context.onEvent({
          kind: 'warning',
          text: verifyMessages.noCopyOnDisk(error.text),
        })
      },
    )
    return batch
  }

  /** If these slots were a first batch, compares them. Their copy is deleted unless `refuseLoss` throws. */
  async check(slots: readonly number[], targetId: string, refuseLoss: (compared: Compared) => void): Promise<void> {
    const first = this.open.get(least(slots))
    if (first === undefined) return
    refuseLoss(await first.comparison.compareSlots(slots, targetId))
    rmSync(first.folder, { recursive: true, force: true })
    this.open.delete(least(slots))
  }

  dropAll(): void {
    for (const { folder } of this.open.values()) rmSync(folder, { recursive: true, force: true })
    this.open.clear()
  }
}

/**
 * For each type in the sample, the smallest slot that has a key of it.
 * @param counts how many keys each slot of the move has
 */
export function chooseFirstBatch(
  slots: readonly number[],
  counts: ReadonlyMap<number, number>,
  sample: readonly SampledKey[],
): readonly number[] {
  const full = slots.filter((slot) => counts.has(slot)).sort((a, b) => counts.get(a)! - counts.get(b)!)
  if (full.reduce((sum, slot) => sum + counts.get(slot)!, 0) <= BATCH_KEYS) return slots
  const sampled = Map.groupBy(
    sample.filter(({ type }) => type !== 'none'),
    ({ key }) => keySlot(key),
  )
  const seen = new Set<string>()
  const chosen = full.filter((slot) => {
    const known = seen.size
    for (const { type } of sampled.get(slot) ?? []) seen.add(type)
    return seen.size > known
  })
  return chosen.length > 0 ? chosen : full.slice(0, 1)
}

/**
 * Saves keys in the format of a backup, as far as they are small.
 * @throws TribRefusal, ConnectFailure
 */
async function saveFirstBatch(source: TribNode, keys: readonly SampledKey[], folder: string): Promise<void> {
  let savedBytes = 0
  const mostKeyBytes = Math.min(SAVED_KEY_BYTES, await readableBytes(source))
  for (const [database, own] of Map.groupBy(keys, (key) => key.database)) {
    const node = await source.inDatabase(database)
    const names = own.map(({ key }) => key)
    const sizes = await keySizes(node, names)
    const small = names.filter((_, i) => sizes[i]! <= mostKeyBytes && (savedBytes += sizes[i]!) <= SAVED_BYTES)
    await keepAside(node, small, folder)
  }
}
