import type { Topology } from '../../../src-main/contract/model.ts'
import {
  bowedMiddle,
  bowedPath,
  type Box,
  centreOf,
  enclosing,
  nearestEdgePoint,
  type Point,
  straightPath,
} from '../../ui/geometry.ts'
import type { TopologyLayout } from './topology-layout.ts'

/** Open slots that move from one node to another. */
export interface SlotMove {
  readonly fromNodeId: string
  readonly toNodeId: string
  readonly slots: readonly number[]
  /** False if only one of the two nodes has the slots marked as open, because a migration was started or finished only halfway. */
  readonly bothEnds: boolean
}

/** Combines the `migrating` and `importing` marks of all nodes into one move for each pair of nodes. */
export function slotMoves(topology: Topology): SlotMove[] {
  const pairs = new Map<string, { from: string; to: string; out: Set<number>; in: Set<number> }>()
  const pair = (from: string, to: string) => {
    const id = `${from}>${to}`
    const known = pairs.get(id) ?? { from, to, out: new Set<number>(), in: new Set<number>() }
    pairs.set(id, known)
    return known
  }
  const openIds = new Set(
    topology.nodes.filter((node) => node.migrating.length + node.importing.length > 0).map(({ nodeId }) => nodeId),
  )
  // Valkey's replicas repeat the open slots of their primaries.
  for (const node of topology.nodes.filter(({ primaryId }) => !openIds.has(primaryId ?? ''))) {
    for (const { slot, toNodeId } of node.migrating) pair(node.nodeId, toNodeId).out.add(slot)
    for (const { slot, fromNodeId } of node.importing) pair(fromNodeId, node.nodeId).in.add(slot)
  }
  return [...pairs.values()].map((each) => ({
    fromNodeId: each.from,
    toNodeId: each.to,
    slots: [...each.out.union(each.in)].sort((a, b) => a - b),
    bothEnds: each.out.symmetricDifference(each.in).size === 0,
  }))
}

export interface MoveEdge extends SlotMove {
  readonly path: string
  readonly middle: Point
}

/** Curves for the moves whose two nodes are both in the picture. */
export function moveEdges(moves: readonly SlotMove[], layout: TopologyLayout): MoveEdge[] {
  const boxes = new Map(layout.nodes.map((box) => [box.nodeId, box]))
  return moves.flatMap((move) => {
    const from = boxes.get(move.fromNodeId)
    const to = boxes.get(move.toNodeId)
    if (from === undefined || to === undefined) return []
    return [
      { ...move, ...(isAbove(from, to) || isAbove(to, from) ? edgeDown(from, to, layout) : edgeAcross(from, to)) },
    ]
  })
}

function edgeAcross(from: Box, to: Box): Pick<MoveEdge, 'path' | 'middle'> {
  const start = nearestEdgePoint(from, centreOf(to))
  const end = nearestEdgePoint(to, centreOf(from))
  return { path: bowedPath(start, end, 0.1), middle: bowedMiddle(start, end, 0.1) }
}

/** Fraction of the node's width at which a replica's row has no text: between its address and its state. */
const FREE_OF_WORDS = 0.72

/** For shards above each other: a straight line that avoids the text of the replicas in between. Its label goes into the gap between the shards. */
function edgeDown(from: Box, to: Box, { shards }: TopologyLayout): Pick<MoveEdge, 'path' | 'middle'> {
  const [upper, lower] = isAbove(from, to) ? [from, to] : [to, from]
  const x = upper.x + upper.width * FREE_OF_WORDS
  const [top, bottom] = [upper.y + upper.height, lower.y]
  const gapTop = enclosing(shards, upper)
  const gapBottom = enclosing(shards, lower)
  const middle = {
    x,
    y:
      gapTop === undefined || gapBottom === undefined
        ? (top + bottom) / 2
        : (gapTop.y + gapTop.height + gapBottom.y) / 2,
  }
  return {
    path:
      from === upper ? straightPath({ x, y: top }, { x, y: bottom }) : straightPath({ x, y: bottom }, { x, y: top }),
    middle,
  }
}

function isAbove(upper: Box, lower: Box): boolean {
  return upper.y + upper.height <= lower.y && Math.abs(upper.x - lower.x) < upper.width * (1 - FREE_OF_WORDS)
}
