import type { LoadedNode } from '../cluster-view.ts'
import type { JournalState } from '../operation/journal-record.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { sortedRanges, slotsOf, rangesText } from '../../shared/slots.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { TribRefusal } from '../refusal.ts'
import { refuseLosingNode } from '../safe-deletion.ts'
import type { TribNode } from '../trib-node.ts'
import { reachable } from '../verify/holders.ts'

/* An operation may be resumed or rolled back long after it stopped, when its nodes have been put to another use. */

/**
 * Call it before nodes meet. If two clusters met, one of the two owners of each slot would drop its keys.
 * @throws TribRefusal NOT_EMPTY
 */
export function refuseMergingClusters(views: readonly LoadedNode[]): void {
  const owners = new Map(
    views.flatMap(({ node, lines }) =>
      lines
        .filter(({ slotRanges }) => slotRanges.length > 0)
        .map((line) => [line.nodeId, { line, seenBy: node }] as const),
    ),
  )
  for (const { node, lines } of views) {
    const knownIds = new Set(lines.map(({ nodeId }) => nodeId))
    const served = lines.flatMap(({ slotRanges }) => slotRanges)
    const overlaps = ([first, last]: readonly [number, number]): boolean =>
      served.some(([from, to]) => from <= last && first <= to)
    const rival = [...owners.values()].find(({ line }) => !knownIds.has(line.nodeId) && line.slotRanges.some(overlaps))
    if (rival !== undefined)
      throw new TribRefusal('NOT_EMPTY', [preflightMessages.differentClusters(node.name, rival.seenBy.name)])
  }
}

/**
 * Call it before the members forget a node.
 * @param comingBack slots that it is about to give up
 * @throws TribRefusal NODE_HAS_SLOTS, ConnectFailure
 */
export async function refuseServingNode(node: TribNode, comingBack: ReadonlySet<number> = new Set()): Promise<void> {
  const slots = slotsOf((await node.view()).myself.slotRanges).filter((slot) => !comingBack.has(slot))
  if (slots.length === 0) return
  throw new TribRefusal('NODE_HAS_SLOTS', [preflightMessages.gotSlots(node.name, rangesText(sortedRanges(slots)))])
}

/**
 * Call it before a rollback, which takes the nodes out again that the operation has brought.
 * @throws TribRefusal, ConnectFailure
 */
export async function refuseRemovingUsedNodes(
  { header: { plan }, begun, undone, slots }: JournalState,
  context: OperationContext,
): Promise<void> {
  const touched = new Set([...slots.values()].flatMap(slotsOf))
  for (const [index, step] of plan.steps.entries()) {
    if (!begun.has(index) || undone.has(index)) continue
    if (step.do === 'meet')
      for (const { node } of await reachable(context.nodes, step.newcomerIds ?? []))
        await refuseServingNode(node, touched)
    if (step.do === 'fresh-nodes')
      for (const { node } of await reachable(context.nodes, step.nodeIds)) await refuseLosingNode(node, context)
  }
}
