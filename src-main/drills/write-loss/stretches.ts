import type { WriteStretch } from '../drill-data.ts'
import type { Write } from '../stage/write.ts'

/** Counts writes by when they ended. The stretches have no gaps, and one of them begins at the fault. */
export function stretchesOf(
  writes: readonly Write[],
  lost: ReadonlySet<Write>,
  faultAtMs: number,
  stretchMs: number,
): WriteStretch[] {
  const byPlace = Map.groupBy(
    writes.toSorted((a, b) => a.endedAtMs - b.endedAtMs),
    ({ endedAtMs }) => Math.floor((endedAtMs - faultAtMs) / stretchMs),
  )
  const places = [...byPlace.keys()]
  const [first = 0, last = -1] = [places[0], places.at(-1)]
  return Array.from({ length: last - first + 1 }, (_, offset) => {
    const own = byPlace.get(first + offset) ?? []
    const acknowledged = own.filter(({ isAcknowledged }) => isAcknowledged).length
    return {
      fromMs: (first + offset) * stretchMs,
      acknowledged,
      lost: own.filter((write) => lost.has(write)).length,
      failed: own.length - acknowledged,
    }
  })
}
