import { SLOT_COUNT } from '../../../src-main/shared/key-slot.ts'
import type { SlotRange } from '../../../src-main/shared/slots.ts'

/** Reads ranges of slots as people type or copy them: `0-99, 300`. @returns undefined if it is something else */
export function readSlotRanges(text: string): SlotRange[] | undefined {
  const parts = text.split(/[\s,，、]+/).filter((part) => part !== '')
  const ranges = parts.map((part): SlotRange | undefined => {
    const [, first, last = first] = /^(\d{1,5})(?:[-–](\d{1,5}))?$/.exec(part) ?? []
    return first === undefined || Number(first) > Number(last) || Number(last) >= SLOT_COUNT
      ? undefined
      : [Number(first), Number(last)]
  })
  const known = ranges.filter((range) => range !== undefined)
  return known.length === 0 || known.length < ranges.length ? undefined : known
}
