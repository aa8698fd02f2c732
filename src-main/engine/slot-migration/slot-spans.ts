import type { Bytes } from '../../shared/bytes.ts'
import type { SlotRange } from '../../shared/slots.ts'

export function spanText([first, last]: SlotRange): Bytes {
  return `${first}-${last}`
}

export function spansOverlap(some: readonly SlotRange[], others: readonly SlotRange[]): boolean {
  return some.some(([first, last]) => others.some((other) => other[0] <= last && other[1] >= first))
}

/** The spans as command arguments: the first and last slot of each. */
export function spanArguments(spans: readonly SlotRange[]): Bytes[] {
  return spans.flatMap(([first, last]) => [String(first), String(last)])
}
