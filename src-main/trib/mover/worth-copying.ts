import type { TribNode } from '../trib-node.ts'
import { keySizes } from './key-sizes.ts'
import { firstKeysInSlots } from './slot-commands.ts'

export interface SlotWithKeys {
  readonly slot: number
  readonly keyCount: number
}

/**
 * All values of a copied slot are in our memory and in the nodes' buffers at once. On a node too small for a big key, a sample decides
 * whether a slot is read.
 */
export const MAX_COPIED_BYTES = 4_000_000
/** Handing over a copied slot blocks its node while it checks all the keys once more: some 50 ms for this many short strings. */
const MAX_KEYS = 25_000
const CROWDED_KEYS = 5000
/** A copy is read twice and passes through this process. Above this size that costs more than MIGRATE's waiting does. */
const MAX_KEY_BYTES = 600
/** Fewer keys than this, in slots that are known to be small, move in a moment either way. */
const SAMPLED_FROM_KEYS = 2000
const SAMPLE_KEYS = 32

export function isCrowded({ keyCount }: Pick<SlotWithKeys, 'keyCount'>): boolean {
  return keyCount > CROWDED_KEYS
}

/**
 * The slots that move faster as copies than by MIGRATE, judged by the sizes of some of their keys.
 * @param mostSlotBytes no slot is larger
 * @throws TribRefusal, ConnectFailure
 */
export async function worthCopying(
  source: TribNode,
  slots: readonly SlotWithKeys[],
  mostSlotBytes = MAX_COPIED_BYTES,
): Promise<SlotWithKeys[]> {
  const ordinary = slots.filter((one) => !isCrowded(one))
  const keyCount = ordinary.reduce((sum, one) => sum + one.keyCount, 0)
  const isSampled = keyCount >= (mostSlotBytes > MAX_COPIED_BYTES ? 1 : SAMPLED_FROM_KEYS)
  const worth = isSampled && (await haveLargeValues(source, ordinary)) ? [] : ordinary
  for (const crowded of slots.filter(isCrowded)) if (await isSmallEnough(source, crowded)) worth.push(crowded)
  return worth
}

async function haveLargeValues(source: TribNode, slots: readonly SlotWithKeys[]): Promise<boolean> {
  const sizes = await sampleSizes(source, slots.slice(0, SAMPLE_KEYS))
  return sizes.filter((size) => size > MAX_KEY_BYTES).length > sizes.length / 2
}

/** A server that doesn't tell sizes says 0, and then the slot may be of any size. */
async function isSmallEnough(source: TribNode, crowded: SlotWithKeys): Promise<boolean> {
  if (crowded.keyCount > MAX_KEYS) return false
  const sizes = await sampleSizes(source, [crowded])
  const slotBytes = (sizes.reduce((sum, size) => sum + size, 0) / sizes.length) * crowded.keyCount
  return slotBytes > 0 && slotBytes <= MAX_COPIED_BYTES
}

async function sampleSizes(source: TribNode, slots: readonly SlotWithKeys[]): Promise<number[]> {
  const keys = await firstKeysInSlots(
    source,
    slots.map(({ slot }) => slot),
    slots.map(() => Math.ceil(SAMPLE_KEYS / slots.length)),
  )
  return keySizes(source, keys.flat())
}
