import { SLOT_COUNT } from './key-slot.ts'

/** The first and the last slot. */
export type SlotRange = readonly [first: number, last: number]

export const LAST_SLOT = SLOT_COUNT - 1

/** Runs of consecutive slots. @param slots ascending, without repeats */
export function rangesOf(slots: readonly number[]): SlotRange[] {
  const ranges: SlotRange[] = []
  for (const slot of slots) {
    const last = ranges.at(-1)
    if (last?.[1] === slot - 1) ranges[ranges.length - 1] = [last[0], slot]
    else ranges.push([slot, slot])
  }
  return ranges
}

/** Every slot of the ranges, in their order. */
export function slotsOf(ranges: readonly SlotRange[]): number[] {
  const slots: number[] = []
  for (const [first, last] of ranges) for (let slot = first; slot <= last; slot++) slots.push(slot)
  return slots
}

/** Ascending runs of slots that may come in any order, and more than once. */
export function sortedRanges(slots: Iterable<number>): SlotRange[] {
  return rangesOf([...new Set(slots)].sort((a, b) => a - b))
}

/** The same slots as ascending runs, whatever order they came in. */
export function normalRanges(ranges: readonly SlotRange[]): SlotRange[] {
  return sortedRanges(slotsOf(ranges))
}

export function countSlots(ranges: readonly SlotRange[]): number {
  return ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0)
}

/** `0-5460,5463`: single slots stand alone. */
export function rangesText(ranges: readonly SlotRange[]): string {
  return ranges.map(([first, last]) => (first === last ? String(first) : `${first}-${last}`)).join(',')
}

/** The slots that nobody owns, as ascending ranges. */
export function uncoveredRanges(owned: readonly SlotRange[]): SlotRange[] {
  const gaps: SlotRange[] = []
  let next = 0
  for (const [first, last] of owned.toSorted((a, b) => a[0] - b[0])) {
    if (first > next) gaps.push([next, first - 1])
    next = Math.max(next, last + 1)
  }
  if (next < SLOT_COUNT) gaps.push([next, SLOT_COUNT - 1])
  return gaps
}

export function rangesHave(ranges: readonly SlotRange[], slot: number): boolean {
  return ranges.some(([first, last]) => slot >= first && slot <= last)
}

export function rangesOverlap(ranges: readonly SlotRange[], others: readonly SlotRange[]): boolean {
  return ranges.some(([first, last]) => others.some(([from, to]) => first <= to && from <= last))
}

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
