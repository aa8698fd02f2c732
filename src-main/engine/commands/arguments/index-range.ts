export interface IndexRange {
  readonly start: number
  readonly stop: number
}

/**
 * Limits the range `start` to `stop` to the indexes that a collection of `length` elements has (LRANGE, ZRANGE, LTRIM). Both are inclusive, and
 * negative ones count from the end.
 * @returns undefined if the range is empty
 */
export function indexRange(start: number, stop: number, length: number): IndexRange | undefined {
  const first = Math.max(start < 0 ? start + length : start, 0)
  const last = Math.min(stop < 0 ? stop + length : stop, length - 1)
  return first > last ? undefined : { start: first, stop: last }
}
