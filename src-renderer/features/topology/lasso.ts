import { type Box, centreOf, type Point } from '../../ui/geometry.ts'

/** A stroke that is at most so much longer than the way from its start to its end counts as straight. */
const STRAIGHT_UP_TO = 1.25

/** The outline that a stroke of the pointer stands for: a straight one spans a rectangle, any other is closed as it is. */
export function lassoOutline(stroke: readonly Point[]): readonly Point[] {
  const [first, last] = [stroke[0], stroke.at(-1)]
  if (first === undefined || last === undefined) return []
  const length = stroke.slice(1).reduce((sum, point, index) => sum + distance(stroke[index]!, point), 0)
  return length > STRAIGHT_UP_TO * distance(first, last)
    ? stroke
    : [first, { x: last.x, y: first.y }, last, { x: first.x, y: last.y }]
}

/** The ports whose places have their middle inside the outline, ascending. */
export function caughtBy(outline: readonly Point[], places: ReadonlyMap<number, Box>): number[] {
  return [...places]
    .filter(([, box]) => encloses(outline, centreOf(box)))
    .map(([port]) => port)
    .sort((a, b) => a - b)
}

/** By the winding number, so that a loop that is drawn past its start loses nothing. */
function encloses(outline: readonly Point[], { x, y }: Point): boolean {
  let turns = 0
  for (const [index, from] of outline.entries()) {
    const to = outline[(index + 1) % outline.length]!
    if (from.y <= y !== to.y <= y && x < from.x + ((y - from.y) * (to.x - from.x)) / (to.y - from.y))
      turns += to.y > from.y ? 1 : -1
  }
  return turns !== 0
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y)
}
