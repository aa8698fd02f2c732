import type { Bytes } from '../../shared/bytes.ts'
import type { BigKey } from '../event.ts'
import { BigKeyWatch } from '../mover/big-keys.ts'
import { keySizes } from '../mover/key-sizes.ts'
import { offeredDialects } from '../mover/atomic/offered-dialect.ts'
import { countKeys, firstKeysInSlots } from '../mover/slot-commands.ts'
import { canCopySlots } from '../mover/slot-copier.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { serverFacts } from '../../client/server-facts.ts'
import type { TribNode } from '../trib-node.ts'
import { moveMs, type Load, type MovePace } from './move-pace.ts'
import { someKeysInSlot } from '../slot-keys.ts'

/** What moving some slots will cost, estimated beforehand. */
export interface MoveEstimate {
  readonly move: SlotMove
  readonly sourceName: string
  readonly keyCount: number
  /** Estimated from the MEMORY USAGE of a sample. */
  readonly sizeBytes: number
  /** For the way in which these slots will go, as far as the source alone can tell. */
  readonly estimatedMs: number
  readonly load: Load
  /** How its slots go if they don't go as a whole. */
  readonly keyPace: MovePace
  readonly bigKeys: readonly BigKey[]
  /** False if not every key was checked, because time ran out or a slot has too many keys. */
  readonly isSearchComplete: boolean
}

const SAMPLE_KEYS = 100
const SAMPLE_SLOTS = 20
/** How long the search for big keys may take for each move. */
const SEARCH_MS = 5000
const SEARCH_BATCH = 1000

/**
 * Counts the keys of a move at its source, samples their sizes, and looks for big ones.
 * @throws TribRefusal, ConnectFailure
 */
export async function surveyMove(move: SlotMove, source: TribNode): Promise<MoveEstimate> {
  const counts = await countKeys(source, move.slots)
  const keyCount = counts.reduce((sum, count) => sum + count, 0)
  const sample = await sampleKeys(move, counts, source)
  const watch = await BigKeyWatch.of(source)
  const { bigKeys, isComplete } = watch.isNeeded
    ? await searchBigKeys(move, counts, source, watch)
    : { bigKeys: [], isComplete: true }
  const sizes = await keySizes(source, sample)
  const bytesPerKey = mean(sizes)
  const bigBytes = bigKeys.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)
  const sizeBytes = Math.max(bigBytes, Math.round(bytesPerKey * keyCount))
  const load: Load = { slotCount: move.slots.length, keyCount, sizeBytes }
  const keyPace = await keyPaceOf(source)
  const isWhole = (await offeredDialects(source)).size > 0
  return {
    move,
    sourceName: source.name,
    keyCount,
    sizeBytes,
    estimatedMs: moveMs(load, isWhole ? 'atomic' : keyPace),
    load,
    keyPace,
    bigKeys,
    isSearchComplete: isComplete,
  }
}

async function keyPaceOf(source: TribNode): Promise<MovePace> {
  if (!(await canCopySlots(source))) return 'migrated'
  return (await serverFacts(source)).isOurs ? 'copied-by-ours' : 'copied'
}

/** Keys from slots spread over the whole move. */
async function sampleKeys(move: SlotMove, counts: readonly number[], source: TribNode): Promise<Bytes[]> {
  const full = move.slots.filter((_, i) => counts[i]! > 0)
  const step = Math.max(1, Math.floor(full.length / SAMPLE_SLOTS))
  const slots = full.filter((_, i) => i % step === 0).slice(0, SAMPLE_SLOTS)
  const keys = await firstKeysInSlots(
    source,
    slots,
    slots.map(() => Math.ceil(SAMPLE_KEYS / Math.max(1, slots.length))),
  )
  return keys.flat()
}

function mean(numbers: readonly number[]): number {
  return numbers.length === 0 ? 0 : numbers.reduce((sum, one) => sum + one, 0) / numbers.length
}

async function searchBigKeys(
  move: SlotMove,
  counts: readonly number[],
  source: TribNode,
  watch: BigKeyWatch,
): Promise<{ bigKeys: BigKey[]; isComplete: boolean }> {
  const endsAt = performance.now() + SEARCH_MS
  const bigKeys: BigKey[] = []
  let isComplete = true
  for (const [i, slot] of move.slots.entries()) {
    if (counts[i] === 0) continue
    if (performance.now() > endsAt) return { bigKeys, isComplete: false }
    const keys = await someKeysInSlot(source, slot, Math.min(counts[i]!, SEARCH_BATCH))
    isComplete &&= keys.length >= counts[i]!
    bigKeys.push(...(await watch.find(source, slot, keys)))
  }
  return { bigKeys, isComplete }
}
