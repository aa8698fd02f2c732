import type { Shard, Topology } from '../../../src-main/contract/model.ts'
import { slotMoves } from '../topology/slot-moves.ts'
import type { SlotRange } from '../../../src-main/shared/slots.ts'

/** The slots of a selection that belong to one owner. */
export interface OwnerPart {
  /** undefined for slots that nobody owns. */
  readonly shard: Shard | undefined
  readonly slotCount: number
  /** Sum of the metric over the slots with a known value; undefined if there are none. */
  readonly sum: number | undefined
}

/** The owners of a range of slots, ordered by the first slot of each. */
export function ownerParts(
  topology: Topology,
  owners: Int32Array,
  [first, last]: SlotRange,
  values: readonly number[] | undefined,
): OwnerPart[] {
  const parts = new Map<number, { slotCount: number; sum: number | undefined }>()
  for (let slot = first; slot <= last; slot++) {
    const owner = owners[slot] ?? -1
    const part = parts.get(owner) ?? { slotCount: 0, sum: undefined }
    part.slotCount++
    const value = values?.[slot] ?? -1
    if (value >= 0) part.sum = (part.sum ?? 0) + value
    parts.set(owner, part)
  }
  return [...parts].map(([owner, part]) => ({ shard: topology.shards[owner], ...part }))
}

/** A slot that is being migrated. It may be marked at the source, at the target, or at both. */
export interface OpenSlot {
  readonly slot: number
  readonly fromNodeId: string
  readonly toNodeId: string
}

export function openSlots(topology: Topology): OpenSlot[] {
  return slotMoves(topology).flatMap(({ fromNodeId, toNodeId, slots }) =>
    slots.map((slot) => ({ slot, fromNodeId, toNodeId })),
  )
}
