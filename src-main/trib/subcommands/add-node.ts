import { type NodeAddress, formatAddress } from '../../shared/address.ts'
import {
  carryOut,
  refuseUnhealthy,
  withLoadedCluster,
  type ChangeOutcome,
  type ChangeRequest,
} from '../change/change.ts'
import type { ClusterView, LoadedNode } from '../cluster-view.ts'
import { readNewcomers } from '../join/newcomers.ts'
import { chooseNode } from '../node-choice.ts'
import { plannedNode, planPrimaries } from '../operation/cluster-plan-view.ts'
import { leastReplicas } from '../plan/drain-plan.ts'
import type { PlannedNode } from '../plan/operation-plan.ts'
import type { Step } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { connectAll } from '../trib-node.ts'
import type { NodeAccess } from '../../client/target.ts'
import { tribMessages } from '../messages/trib.ts'

export interface AddNodeRequest extends ChangeRequest {
  readonly newcomer: NodeAddress
  readonly asReplica?: boolean | undefined
  /** The primary that it will replicate; if absent, the one with the fewest replicas. */
  readonly primary?: string | undefined
}

/**
 * Adds an empty node to the cluster, as a primary without slots or as a replica.
 * @throws TribRefusal
 */
export function addNode(request: AddNodeRequest): Promise<ChangeOutcome> {
  const { newcomer, seed, onEvent } = request
  onEvent({ kind: 'step', text: `Adding node ${formatAddress(newcomer)} to cluster ${formatAddress(seed)}` })
  return withLoadedCluster(request, async (view) => {
    refuseUnhealthy(view, request, 'adding a node')
    const primary =
      request.asReplica === true || request.primary !== undefined ? await choosePrimaryFor(view, request) : undefined
    const [empty] = await planNewcomers([newcomer], view, request)
    const planned: PlannedNode = { ...empty!, role: primary === undefined ? 'primary' : 'replica' }
    const outcome = await carryOut(
      view,
      { kind: 'add-node', steps: addSteps(view, planned, primary), newcomers: [planned] },
      { ...request, onEvent: telling(request, view) },
    )
    if (outcome === 'done') onEvent({ kind: 'ok', text: 'New node added correctly.' })
    return outcome
  })
}

/** The steps that add an empty node: a primary gets the functions before anybody can reach it, then MEET, then its role. */
export function addSteps(view: ClusterView, newcomer: PlannedNode, primary: LoadedNode | undefined): Step[] {
  const members = view.loaded.map(({ myself }) => myself.nodeId)
  const nodeIds = [newcomer.nodeId, ...members]
  const joins: Step[] = [
    { do: 'meet', nodeIds, newcomerIds: [newcomer.nodeId] },
    { do: 'joined', nodeIds },
  ]
  if (primary !== undefined)
    return [
      ...joins,
      {
        do: 'replicate',
        nodeId: newcomer.nodeId,
        primaryId: primary.myself.nodeId,
        previousId: null,
        waitsForSync: true,
      },
    ]
  const source = planPrimaries(view)[0]
  return source === undefined
    ? joins
    : [{ do: 'copy-functions', sourceId: source.nodeId, targetId: newcomer.nodeId }, ...joins]
}

async function choosePrimaryFor(view: ClusterView, { primary, onEvent }: AddNodeRequest): Promise<LoadedNode> {
  if (primary !== undefined) {
    const chosen = await chooseNode(view, primary, 'master')
    if (chosen.myself.role === 'replica')
      throw new TribRefusal('UNKNOWN_NODE', [tribMessages.isReplica(chosen.node.name)])
    return chosen
  }
  const least = leastReplicas(planPrimaries(view))!
  onEvent({ kind: 'note', text: `Automatically selected master ${least.name}` })
  return chooseNode(view, least.nodeId)
}

/**
 * Checks that empty nodes can join the cluster, and plans them as primaries.
 * @throws TribRefusal
 */
export async function planNewcomers(
  addresses: readonly NodeAddress[],
  view: ClusterView,
  access: NodeAccess,
): Promise<PlannedNode[]> {
  const nodes = await connectAll(addresses, access)
  try {
    return (await readNewcomers(nodes, view.loaded)).map(plannedNode)
  } finally {
    for (const node of nodes) node.close()
  }
}

/** Adds redis-trib's words for what the steps do. */
function telling({ newcomer, onEvent }: AddNodeRequest, view: ClusterView): ChangeRequest['onEvent'] {
  return (event) => {
    onEvent(event)
    if (event.kind !== 'step-begun') return
    const { step } = event
    if (step.do === 'meet')
      onEvent({
        kind: 'step',
        text: `Send CLUSTER MEET to node ${formatAddress(newcomer)} to make it join the cluster.`,
      })
    if (step.do === 'joined') onEvent({ kind: 'note', text: 'Waiting for the cluster to join' })
    if (step.do === 'replicate')
      onEvent({
        kind: 'step',
        text: `Configure node as replica of ${view.loaded.find(({ myself }) => myself.nodeId === step.primaryId)?.node.name ?? step.primaryId}.`,
      })
  }
}
