import type { TopologyNode } from '../../../../src-main/contract/model.ts'
import { FULL_TURN, type Point, pointOnCircle, ringSegmentPath } from '../../../ui/geometry.ts'

/** The place of a replica on the ring of its primary's backlog. */
export interface RingMark {
  readonly nodeId: string
  readonly number: number
  /** Where its number stands. */
  readonly at: Point
  /** Its exact place on the ring; undefined if the backlog no longer has it. */
  readonly place: Point | undefined
  readonly missedBytes: number
  /** The backlog no longer has what this replica needs next. */
  readonly isBeyond: boolean
}

export interface BacklogRing {
  readonly sizeBytes: number
  readonly heldBytes: number
  /** SVG path of the part that holds data. */
  readonly heldPath: string
  readonly marks: readonly RingMark[]
}

export interface RingReplica {
  readonly node: TopologyNode
  readonly number: number
}

/** The angle that a number takes up. Replicas at the same place stand side by side, and lines lead to the place. */
const MARK_ANGLE = 0.36
const MARK_DISTANCE = 16
/** Replicas whose place was overwritten stand apart from the ring, at its upper right. */
const BEYOND = { angle: 0.95, distance: 34 }

/**
 * The backlog as the ring that it is: the newest byte is at the top, older ones follow anticlockwise, and new ones overwrite the oldest.
 * @returns undefined if the primary does not answer or keeps no backlog
 */
export function backlogRing(
  primary: TopologyNode | undefined,
  replicas: readonly RingReplica[],
  centre: Point,
  radius: { readonly inner: number; readonly outer: number },
): BacklogRing | undefined {
  const { backlog, offset } = primary?.replication ?? {}
  if (backlog === undefined || offset === undefined) return undefined
  const { sizeBytes, heldBytes } = backlog
  // Servers cut their backlog by whole blocks, so it may hold a little more than its size.
  const wholeBytes = Math.max(1, sizeBytes, heldBytes)
  const marks: (RingMark & { readonly angle: number })[] = []
  for (const { node, number } of replicas) {
    if (node.replication === undefined) continue
    const missedBytes = Math.max(0, offset - node.replication.offset)
    const isBeyond = node.replication.link?.next?.how === 'full'
    const exact = isBeyond ? BEYOND.angle : FULL_TURN - (Math.min(missedBytes, wholeBytes) / wholeBytes) * FULL_TURN
    const angle = freeAngle(
      exact,
      marks.map((mark) => mark.angle),
    )
    const at = pointOnCircle(centre, radius.outer + (isBeyond ? BEYOND.distance : MARK_DISTANCE), angle)
    marks.push({
      nodeId: node.nodeId,
      number,
      angle,
      at,
      place: isBeyond ? undefined : pointOnCircle(centre, radius.outer, exact),
      missedBytes,
      isBeyond,
    })
  }
  return {
    sizeBytes,
    heldBytes,
    heldPath: ringSegmentPath(
      centre,
      radius.inner,
      radius.outer,
      FULL_TURN - (heldBytes / wholeBytes) * FULL_TURN,
      FULL_TURN,
    ),
    marks,
  }
}

/** The angle that is nearest to the wanted one and not taken: one to the right, one to the left, and so on. */
function freeAngle(wanted: number, taken: readonly number[]): number {
  for (let step = 0; ; step++) {
    const angle = wanted + (step % 2 === 0 ? -1 : 1) * Math.ceil(step / 2) * MARK_ANGLE
    if (step * MARK_ANGLE > FULL_TURN || taken.every((other) => angleBetween(other, angle) >= MARK_ANGLE - 0.01))
      return angle
  }
}

function angleBetween(a: number, b: number): number {
  const apart = Math.abs(a - b) % FULL_TURN
  return Math.min(apart, FULL_TURN - apart)
}
