/** Save if `seconds` have passed since the last save and there were at least `changes` changes (the `save` directive). */
export interface SavePoint {
  readonly seconds: number
  readonly changes: number
}

/** Parses the value of the directive, such as "3600 1 300 100 60 10000". The empty text has no save points. */
export function parseSavePoints(directive: string): SavePoint[] {
  const numbers = directive.split(' ').filter(Boolean).map(Number)
  const points: SavePoint[] = []
  for (let i = 0; i + 1 < numbers.length; i += 2) points.push({ seconds: numbers[i]!, changes: numbers[i + 1]! })
  return points
}

/** The first save point that has been reached, if any (serverCron). */
export function reachedSavePoint(
  points: readonly SavePoint[],
  changes: number,
  secondsSinceSave: number,
): SavePoint | undefined {
  return points.find((point) => changes >= point.changes && secondsSinceSave > point.seconds)
}
