import { SLOT_COUNT } from '../../src-main/shared/key-slot.ts'
import type { SlotRange } from '../../src-main/shared/slots.ts'

/** Formats ranges as `0–5460, 9252`. Shows at most `limit` of them; `hiddenCount` is the number of the others. */
export function formatSlotRanges(
  ranges: readonly SlotRange[],
  limit = Number.POSITIVE_INFINITY,
): { text: string; hiddenCount: number } {
  const shown = ranges.slice(0, limit)
  const text = shown.map(([first, last]) => (first === last ? String(first) : `${first}–${last}`)).join(', ')
  return { text, hiddenCount: ranges.length - shown.length }
}

/** At most `limit` ranges, followed by the text from `more` if there are others. */
export function slotRangesText(ranges: readonly SlotRange[], limit: number, more: (count: number) => string): string {
  const { text, hiddenCount } = formatSlotRanges(ranges, limit)
  return hiddenCount === 0 ? text : `${text} ${more(hiddenCount)}`
}

/** A share of all slots as a percentage with at most one decimal: `33.3%`, `<0.1%`, `0%`. */
export function formatSlotShare(slotCount: number): string {
  if (slotCount <= 0) return '0%'
  const percent = (slotCount / SLOT_COUNT) * 100
  if (percent < 0.1) return '<0.1%'
  const rounded = Math.round(percent * 10) / 10
  return `${Number.isInteger(rounded) ? rounded.toFixed(0) : rounded.toFixed(1)}%`
}
