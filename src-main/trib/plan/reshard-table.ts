import { type SlotRange, normalRanges, slotsOf } from '../../shared/slots.ts'
import type { PlanPrimary, SlotMove } from './plan-primary.ts'

export interface ReshardRow {
  readonly sourceId: string
  readonly slot: number
}

/**
 * Chooses which slots leave which source when `slotCount` slots are to move. Each source gives in proportion to what it serves, its lowest
 * slots first. The source with the most slots has its share rounded up, the others down (compute_reshard_table,
 * clusterManagerComputeReshardTable). Sources with equally many slots keep the order given.
 */
export function computeReshardTable(sources: readonly PlanPrimary[], slotCount: number): ReshardRow[] {
  const total = sources.reduce((sum, source) => sum + source.slots.length, 0)
  const table: ReshardRow[] = []
  const sorted = [...sources].sort((a, b) => b.slots.length - a.slots.length)
  sorted.forEach((source, i) => {
    // The original computes in single precision, and a share that is whole there must be whole here.
    const share = total === 0 ? 0 : Math.fround(Math.fround(slotCount / total) * source.slots.length)
    const most = i === 0 ? Math.ceil(share) : Math.floor(share)
    for (const slot of source.slots.slice(0, Math.min(most, slotCount - table.length)))
      table.push({ sourceId: source.nodeId, slot })
  })
  return table
}

/** The table for slots that were named: each leaves the primary that serves it. Slots that the target has already stay. */
export function tableOfSlots(
  primaries: readonly PlanPrimary[],
  ranges: readonly SlotRange[],
  targetId: string,
): ReshardRow[] {
  const wanted = new Set(slotsOf(normalRanges(ranges)))
  const sources = primaries.filter(({ nodeId }) => nodeId !== targetId)
  return sources.flatMap(({ nodeId, slots }) =>
    slots.filter((slot) => wanted.has(slot)).map((slot) => ({ sourceId: nodeId, slot })),
  )
}

/** The table as one move for each source, in the table's order. */
export function movesOfTable(table: readonly ReshardRow[], targetId: string): SlotMove[] {
  const slotsBySource = new Map<string, number[]>()
  for (const { sourceId, slot } of table) {
    const slots = slotsBySource.get(sourceId)
    if (slots === undefined) slotsBySource.set(sourceId, [slot])
    else slots.push(slot)
  }
  return [...slotsBySource].map(([sourceId, slots]) => ({ sourceId, targetId, slots }))
}
