import type { CommandTrace, Topology } from '../../../src-main/contract/model.ts'
import { bowedMiddle, bowedPath, type Box, centreOf, nearestEdgePoint, type Point } from '../../ui/geometry.ts'
import { nodeAt } from '../topology/shard-groups.ts'
import type { TopologyLayout } from '../topology/topology-layout.ts'
import { replyTone, type StoryTone } from './trace-story.ts'

/** One hop of a command, as an arrow in the topology picture. */
export interface HopLeg {
  readonly nodeId: string
  readonly path: string
  /** The position of the number. */
  readonly middle: Point
  readonly end: Point
  readonly number: number
  /** The kind of reply from the node at the end of this arrow. */
  readonly tone: StoryTone
}

const CLIENT_BOW = 0.08
/** Curved enough for an arrow between opposite shards to pass above or below the text in the middle of the ring. */
const NODE_BOW = 0.3

/** The arrows for a trace: from the client to the first node, then from node to node. */
export function hopLegs(trace: CommandTrace, topology: Topology, layout: TopologyLayout): HopLeg[] {
  const boxes = new Map(layout.nodes.map((box) => [box.nodeId, box]))
  const legs: HopLeg[] = []
  let from: Point = layout.client
  let fromBox: Box | undefined
  for (const hop of trace.hops) {
    const nodeId = hop.nodeId !== undefined && boxes.has(hop.nodeId) ? hop.nodeId : nodeAt(topology, hop.node)?.nodeId
    const box = nodeId === undefined ? undefined : boxes.get(nodeId)
    if (nodeId === undefined || box === undefined) continue
    // An arrow starts at the edge of a node, so that it does not cross the node's text.
    const start = fromBox === undefined || fromBox === box ? from : nearestEdgePoint(fromBox, centreOf(box))
    const end = nearestEdgePoint(box, start)
    const bow = fromBox === undefined ? CLIENT_BOW : NODE_BOW
    legs.push({
      nodeId,
      path: bowedPath(start, end, bow),
      middle: bowedMiddle(start, end, bow),
      end,
      number: legs.length + 1,
      tone: replyTone(hop.reply),
    })
    from = end
    fromBox = box
  }
  return legs
}
