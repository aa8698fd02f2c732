import type { Bytes } from '../../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../../resp/reply-value.ts'
import type { SlotRange } from '../../../shared/slots.ts'

/** The fields of each migration, from an array of field-value lists (RESP2). Undefined for any other reply. */
export function migrationFields(reply: RespValue): ReadonlyMap<string, Bytes>[] | undefined {
  return replyItems(reply)?.map((entry) => {
    const items = replyItems(entry) ?? []
    const fields = new Map<string, Bytes>()
    for (let i = 0; i + 1 < items.length; i += 2) fields.set(replyBytes(items[i]) ?? '', replyBytes(items[i + 1]) ?? '')
    return fields
  })
}

/** Reads "0-10 20-20". In some places Redis writes a single slot as one number. */
export function readRanges(text: Bytes): SlotRange[] {
  return text.split(' ').flatMap((word): SlotRange[] => {
    const [, first, last] = /^(\d+)(?:-(\d+))?$/.exec(word) ?? []
    return first === undefined ? [] : [[Number(first), Number(last ?? first)]]
  })
}

export function rangeArguments(ranges: readonly SlotRange[]): Bytes[] {
  return ranges.flatMap(([first, last]) => [String(first), String(last)])
}
