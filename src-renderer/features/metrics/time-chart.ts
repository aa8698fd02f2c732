/* What charts over time have in common. */

export interface TimeRange {
  readonly fromMs: number
  readonly toMs: number
}

/** Where a time lies in a range, from 0 to 100. */
export function percentAt(atMs: number, { fromMs, toMs }: TimeRange): number {
  return toMs <= fromMs ? 0 : Math.min(100, Math.max(0, (100 * (atMs - fromMs)) / (toMs - fromMs)))
}

/** Round times within a range, about `most` at most. */
export function ticksIn({ fromMs, toMs }: TimeRange, most: number): number[] {
  const leastStepMs = Math.max(1, (toMs - fromMs) / Math.max(1, most))
  const power = 10 ** Math.floor(Math.log10(leastStepMs))
  const stepMs = power * ([1, 2, 5].find((factor) => factor * power >= leastStepMs) ?? 10)
  const first = Math.ceil(fromMs / stepMs)
  return Array.from(
    { length: Math.max(0, Math.floor(toMs / stepMs) - first + 1) },
    (_, index) => (first + index) * stepMs,
  )
}

/** `−0.5 s`, `12 s`. */
export function formatTick(atMs: number): string {
  return `${atMs < 0 ? '−' : ''}${Math.round(Math.abs(atMs)) / 1000} s`
}

/** A bar is never lower than this, or three lost writes among thousands would not show. */
const MIN_BAR_PERCENT = 4

/** The outline of bars in a box of 100 by 100, one for each stretch of time. */
export function barsPath(
  values: readonly number[],
  startsMs: readonly number[],
  stretchMs: number,
  range: TimeRange,
  most: number,
): string {
  return values
    .map((value, index) => {
      if (value <= 0) return ''
      const startMs = startsMs[index]!
      const top = 100 - Math.max(MIN_BAR_PERCENT, (100 * value) / most)
      return `M${percentAt(startMs, range).toFixed(2)} 100V${top.toFixed(1)}H${percentAt(startMs + stretchMs, range).toFixed(2)}V100z`
    })
    .join('')
}

/** Gives each label the first row in which it covers no other. */
export function rowsFor(labels: readonly { readonly left: number; readonly width: number }[]): number[] {
  const rows: number[] = []
  for (const { left, width } of labels) {
    const taken = rows.filter(
      (_, index) => labels[index]!.left < left + width && left < labels[index]!.left + labels[index]!.width,
    )
    let row = 0
    while (taken.includes(row)) row += 1
    rows.push(row)
  }
  return rows
}
