import { rangesOf } from '../../shared/slots.ts'
import type { SlotRange } from './allocate-slots.ts'

export { rangesOf }

/** Every slot of the ranges, in their order. */
export function slotsOf(ranges: readonly SlotRange[]): number[] {
  const slots: number[] = []
  for (const [first, last] of ranges) for (let slot = first; slot <= last; slot++) slots.push(slot)
  return slots
}

/** The same slots as ascending runs, whatever order they came in. */
export function normalRanges(ranges: readonly SlotRange[]): SlotRange[] {
  return rangesOf([...new Set(slotsOf(ranges))].sort((a, b) => a - b))
}

export function rangeCount(ranges: readonly SlotRange[]): number {
  return ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0)
}
