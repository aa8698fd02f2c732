import { keySlot } from '../../engine/key-slot.ts'
import { keepAside } from '../backup/keep-aside.ts'
import type { SampledKey } from '../key-sample.ts'
import { keySizes } from '../mover/big-keys.ts'
import { readableBytes } from '../read-portions.ts'
import type { TribNode } from '../trib-node.ts'

/** A move with no more keys than this is its own first batch. */
const BATCH_KEYS = 200
/** What is saved of a first batch at most. */
const SAVED_BYTES = 64_000_000
const SAVED_KEY_BYTES = 4_000_000

/**
 * For each type in the sample, the smallest slot that has a key of it.
 * @param counts how many keys each slot of the move has
 */
export function chooseFirstBatch(slots: readonly number[], counts: ReadonlyMap<number, number>, sample: readonly SampledKey[]): readonly number[] {
  const full = slots.filter((slot) => counts.has(slot)).sort((a, b) => counts.get(a)! - counts.get(b)!)
  if (full.reduce((sum, slot) => sum + counts.get(slot)!, 0) <= BATCH_KEYS) return slots
  const sampled = Map.groupBy(sample.filter(({ type }) => type !== 'none'), ({ key }) => keySlot(key))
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
export async function saveFirstBatch(source: TribNode, keys: readonly SampledKey[], folder: string): Promise<void> {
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
