import type { FaultyLink } from '../../../src-main/contract/model.ts'
import { type Box, centreOf, type Disc, distanceToBox, type Point } from '../../ui/geometry.ts'
import { type LinkTrouble, troublesOf } from '../sandbox/faults/standing-faults.ts'

/* The lines between the nodes of a sandbox: the links that are faulty, and those that are offered for a fault. */

export interface LinkLine {
  readonly from: number
  readonly to: number
  /** The worst of both ways; undefined for a sound link. */
  readonly trouble: LinkTrouble | undefined
  /** Only the way from `from` to `to` has that trouble. */
  readonly isOneWay: boolean
  readonly path: string
  /** Where its button is. */
  readonly handle: Point
}

type Link = Omit<LinkLine, 'path' | 'handle'>
type Curve = readonly [start: Point, control: Point, end: Point]

/** More lines than this show nothing any more. The nodes then carry the marks. */
const MAX_LINES = 40
const WORST_FIRST: readonly LinkTrouble[] = ['cut', 'slow', 'lossy']
const HANDLE_RADIUS = 9
/** Between nodes that are closer, a straight line has no room for its button. */
const MIN_GAP = 24
const BULGE = 16
const BOWS = [0, 40, -40, 80, -80]
/** Shares of the way, from the middle outwards. */
const HANDLE_PLACES = Array.from({ length: 23 }, (_, index) => 0.5 + (-1) ** index * Math.ceil(index / 2) * 0.04)

/** Whether all faulty links get a line. */
export function areDrawn(ways: readonly FaultyLink[]): boolean {
  return ways.length <= 2 * MAX_LINES && faultyLinks(ways).length <= MAX_LINES
}

export function linkLines(
  ways: readonly FaultyLink[],
  offered: readonly (readonly [number, number])[],
  places: ReadonlyMap<number, Box>,
  disc?: Disc,
): LinkLine[] {
  const isOffered = new Set(offered.map(([one, other]) => keyOf(one, other)))
  const faulty = faultyLinks(areDrawn(ways) ? ways : ways.filter(({ from, to }) => isOffered.has(keyOf(from, to))))
  const links = new Map<string, Link>(faulty.map((link) => [keyOf(link.from, link.to), link]))
  for (const [from, to] of offered)
    if (!links.has(keyOf(from, to))) links.set(keyOf(from, to), { from, to, trouble: undefined, isOneWay: false })
  const boxes = [...places.values()]
  const middleX = boxes.reduce((sum, box) => sum + centreOf(box).x, 0) / boxes.length
  const handles: Point[] = []
  const isOffDisc = ({ x, y }: Point): boolean =>
    disc === undefined || Math.hypot(x - disc.centre.x, y - disc.centre.y) >= disc.radius + HANDLE_RADIUS
  const isBeside = (point: Point): boolean =>
    isOffDisc(point) && boxes.every((box) => distanceToBox(point, box) >= HANDLE_RADIUS)
  return [...links.values()].flatMap((link) => {
    const [from, to] = [places.get(link.from), places.get(link.to)]
    if (from === undefined || to === undefined) return []
    const { curve, handle } = withFreePlace(curvesBetween(from, to, middleX), isBeside, handles)
    handles.push(handle)
    const [start, control, end] = curve.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`)
    return [{ ...link, path: `M${start} Q${control} ${end}`, handle }]
  })
}

export function keyOf(one: number, other: number): string {
  return `${Math.min(one, other)}-${Math.max(one, other)}`
}

function faultyLinks(ways: readonly FaultyLink[]): Link[] {
  return [...Map.groupBy(ways, ({ from, to }) => keyOf(from, to)).values()].flatMap((both) => {
    const trouble = WORST_FIRST.find((each) => both.some((way) => troublesOf(way).includes(each)))
    const [way, back] = both.filter((each) => trouble !== undefined && troublesOf(each).includes(trouble))
    return way === undefined ? [] : [{ from: way.from, to: way.to, trouble, isOneWay: back === undefined }]
  })
}

/** The curves that a link may take, the best first: straight, bowed, and for close neighbours along their side or below them. */
function curvesBetween(from: Box, to: Box, middleX: number): Curve[] {
  const [a, b] = [centreOf(from), centreOf(to)]
  const [start, end] = [exitOf(from, b), exitOf(to, a)]
  const length = Math.hypot(end.x - start.x, end.y - start.y)
  const across =
    length < MIN_GAP
      ? []
      : BOWS.map((bow): Curve => [
          start,
          {
            x: (start.x + end.x) / 2 + (bow * (end.y - start.y)) / length,
            y: (start.y + end.y) / 2 - (bow * (end.x - start.x)) / length,
          },
          end,
        ])
  if (Math.abs(a.y - b.y) < (from.height + to.height) / 2) {
    const [fromY, toY] = [from.y + from.height, to.y + to.height]
    return [
      ...across,
      [
        { x: a.x, y: fromY },
        { x: (a.x + b.x) / 2, y: Math.max(fromY, toY) + 1.5 * BULGE },
        { x: b.x, y: toY },
      ],
    ]
  }
  const inward = a.x <= middleX ? 1 : -1
  return [
    ...across,
    ...[inward, -inward].map((side): Curve => {
      const [fromX, toX] = [a.x + (side * from.width) / 2, b.x + (side * to.width) / 2]
      return [
        { x: fromX, y: a.y },
        { x: (fromX + toX) / 2 + side * 2 * BULGE, y: (a.y + b.y) / 2 },
        { x: toX, y: b.y },
      ]
    }),
  ]
}

/** Where the way from the middle of a box to a point leaves the box. */
function exitOf(box: Box, towards: Point): Point {
  const { x, y } = centreOf(box)
  const [dx, dy] = [towards.x - x, towards.y - y]
  const share = Math.min(1, box.width / 2 / Math.abs(dx), box.height / 2 / Math.abs(dy))
  return { x: x + dx * share, y: y + dy * share }
}

/** The first curve that has room for a button, beside the nodes and the other buttons. */
function withFreePlace(
  curves: readonly Curve[],
  isBeside: (point: Point) => boolean,
  handles: readonly Point[],
): { readonly curve: Curve; readonly handle: Point } {
  const all = curves.flatMap((curve) => HANDLE_PLACES.map((share) => ({ curve, handle: pointOn(curve, share) })))
  const isApart = ({ x, y }: Point): boolean =>
    handles.every((other) => Math.hypot(x - other.x, y - other.y) > 2 * HANDLE_RADIUS + 2)
  return (
    all.find(({ handle }) => isApart(handle) && isBeside(handle)) ??
    all.find(({ handle }) => isApart(handle)) ??
    all[0]!
  )
}

function pointOn([start, control, end]: Curve, share: number): Point {
  const [a, b, c] = [(1 - share) ** 2, 2 * share * (1 - share), share ** 2]
  return { x: a * start.x + b * control.x + c * end.x, y: a * start.y + b * control.y + c * end.y }
}
