import { SLOT_COUNT } from '../../shared/key-slot.ts'
import type { SlotRange } from '../../shared/slots.ts'

/**
 * Deals all slots to `primaryCount` primaries, and rounds the ranges as redis-trib does: three primaries get 0-5460, 5461-10922 and
 * 10923-16383 (alloc_slots, clusterManagerCommandCreate).
 */
export function allocateSlots(primaryCount: number): SlotRange[] {
  const perNode = SLOT_COUNT / primaryCount
  const ranges: SlotRange[] = []
  let first = 0
  for (let i = 0; i < primaryCount; i++) {
    const isLast = i === primaryCount - 1
    const last = isLast ? SLOT_COUNT - 1 : Math.max(first, Math.round(perNode * (i + 1) - 1))
    ranges.push([first, last])
    first = last + 1
  }
  return ranges
}
