/** The first and the last slot. */
type SlotRange = readonly [first: number, last: number]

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
