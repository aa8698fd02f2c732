import { formatAddress } from '../../shared/address.ts'
import { carryOut, planMoves, withLoadedCluster, type ChangeOutcome, type ChangeRequest } from '../change/change.ts'
import type { ClusterView, LoadedNode } from '../cluster-view.ts'
import { tribMessages } from '../messages/trib.ts'
import { chooseNode } from '../node-choice.ts'
import { planPrimaries } from '../operation/cluster-plan-view.ts'
import { leastReplicas, planDrain } from '../plan/drain-plan.ts'
import type { ReplicateStep, Step } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'

export interface DelNodeRequest extends ChangeRequest {
  readonly nodeId: string
  /** Move its slots to the others first. */
  readonly drain?: boolean | undefined
  /** Stop the removed node, as redis-trib did. Otherwise it is reset, and can be used again. */
  readonly shutdown?: boolean | undefined
}

const DRAIN_QUESTION = "Drain the node and remove it? (type 'yes' to accept): "

/**
 * Removes a node: its replicas get another primary, all members forget it, and it is reset or shut down.
 * @throws TribRefusal
 */
export function delNode(request: DelNodeRequest): Promise<ChangeOutcome> {
  request.onEvent({ kind: 'step', text: `Removing node ${request.nodeId} from cluster ${formatAddress(request.seed)}` })
  return withLoadedCluster(request, async (view) => {
    const leaving = await chooseNode(view, request.nodeId)
    const isServing = leaving.myself.slotRanges.length > 0
    if (isServing && request.drain !== true) throw hasSlots(leaving)
    const moves = isServing ? await drainSteps(view, [leaving], request) : []
    const steps = [...moves, ...removalSteps(view, [leaving], request.shutdown === true)]
    return carryOut(
      view,
      { kind: 'del-node', steps, question: isServing ? DRAIN_QUESTION : undefined },
      { ...request, onEvent: telling(request, view) },
    )
  })
}

function hasSlots({ node }: LoadedNode): TribRefusal {
  return new TribRefusal('NODE_HAS_SLOTS', [tribMessages.notEmpty(node.name)])
}

/** Moves all slots of the leaving nodes to the primaries that stay and serve slots, in equal parts. */
export async function drainSteps(
  view: ClusterView,
  leaving: readonly LoadedNode[],
  request: ChangeRequest,
): Promise<Step[]> {
  const ids = new Set(leaving.map(({ myself }) => myself.nodeId))
  const primaries = planPrimaries(view)
  const staying = primaries.filter(({ nodeId, slots }) => !ids.has(nodeId) && slots.length > 0)
  const sources = primaries.filter(({ nodeId, slots }) => ids.has(nodeId) && slots.length > 0)
  if (staying.length === 0) throw new TribRefusal('NODE_HAS_SLOTS', [tribMessages.noPrimaryForSlots])
  return planMoves(
    view,
    sources.flatMap((source) => planDrain(source, staying)),
    request,
  )
}

/**
 * The steps that remove nodes. Their replicas go first, each to the primary with the fewest. Then all members forget the nodes, before
 * these are reset: the other way round, gossip would bring a node back as a newcomer.
 */
export function removalSteps(view: ClusterView, leaving: readonly LoadedNode[], isShutdown: boolean): Step[] {
  const ids = new Set(leaving.map(({ myself }) => myself.nodeId))
  const staying = planPrimaries(view)
    .filter(({ nodeId }) => !ids.has(nodeId))
    .map((primary) => ({ ...primary }))
  const orphans = view.loaded.filter(
    ({ myself }) => myself.primaryId !== undefined && ids.has(myself.primaryId) && !ids.has(myself.nodeId),
  )
  const rehomes = orphans.map(({ myself }): ReplicateStep => {
    const least = leastReplicas(staying)
    if (least === undefined) throw new TribRefusal('UNKNOWN_NODE', [tribMessages.noPrimaryForReplicas])
    staying[staying.indexOf(least)] = { ...least, replicaCount: least.replicaCount + 1 }
    return { do: 'replicate', nodeId: myself.nodeId, primaryId: least.nodeId, previousId: myself.primaryId ?? null }
  })
  const nodeIds = leaving.map(({ myself }) => myself.nodeId)
  const forgets = nodeIds.map((nodeId): Step => ({
    do: 'forget',
    nodeId,
    ...(nodeIds.length > 1 ? { leavingIds: nodeIds } : {}),
  }))
  return [
    ...rehomes,
    ...(isShutdown ? [] : remembered(leaving)),
    ...forgets,
    ...nodeIds.map((nodeId): Step => ({ do: isShutdown ? 'shutdown' : 'reset', nodeId })),
  ]
}

/** Steps that change nothing, but remember whose replica a leaving node was. Its reset makes it a primary, and undoing has to know. */
function remembered(leaving: readonly LoadedNode[]): ReplicateStep[] {
  return leaving.flatMap(({ myself: { nodeId, primaryId } }) =>
    primaryId === undefined ? [] : [{ do: 'replicate', nodeId, primaryId, previousId: primaryId }],
  )
}

/** Adds redis-trib's words for what the steps do. */
export function telling({ onEvent }: ChangeRequest, view: ClusterView): ChangeRequest['onEvent'] {
  const nameOf = (id: string): string => view.loaded.find(({ myself }) => myself.nodeId === id)?.node.name ?? id
  return (event) => {
    onEvent(event)
    if (event.kind !== 'step-begun') return
    const { step } = event
    if (step.do === 'replicate' && step.primaryId !== step.previousId)
      onEvent({ kind: 'step', text: `${nameOf(step.nodeId)} as replica of ${nameOf(step.primaryId)}` })
    if (step.do === 'forget') onEvent({ kind: 'step', text: 'Sending CLUSTER FORGET messages to the cluster...' })
    if (step.do === 'shutdown') onEvent({ kind: 'step', text: 'SHUTDOWN the node.' })
    if (step.do === 'reset') onEvent({ kind: 'step', text: 'Sending CLUSTER RESET SOFT to the deleted node.' })
  }
}
