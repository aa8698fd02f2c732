import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import {
  carryOut,
  planMoves,
  refuseUnhealthy,
  withLoadedCluster,
  type ChangeOutcome,
  type ChangeRequest,
} from '../change/change.ts'
import type { ClusterView } from '../cluster-view.ts'
import { tribMessages } from '../messages/trib.ts'
import { planPrimaries } from '../operation/cluster-plan-view.ts'
import { allocateReplicas, interleaveHosts } from '../plan/allocate-replicas.ts'
import type { PlannedNode } from '../plan/operation-plan.ts'
import { planRebalance } from '../plan/rebalance-plan.ts'
import type { Step } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { planNewcomers } from './add-node.ts'

export interface GrowRequest extends ChangeRequest {
  readonly newcomers: readonly NodeAddress[]
  /** Replicas for each new primary. */
  readonly replicas: number
}

const QUESTION = "Grow the cluster like this? (type 'yes' to accept): "

/** Adds nodes, moves an even share of slots to the new primaries, and gives them replicas. @throws TribRefusal */
export function grow(request: GrowRequest): Promise<ChangeOutcome> {
  return withLoadedCluster(request, async (view) => {
    refuseUnhealthy(view, request, 'growing')
    const newcomers = await planNewcomers(request.newcomers, view, request)
    const primaryCount = Math.floor(newcomers.length / (request.replicas + 1))
    if (primaryCount === 0)
      throw new TribRefusal('BAD_ARGUMENT', [tribMessages.tooFewForShard(newcomers.length, request.replicas)])
    const interleaved = interleaveHosts(newcomers)
    const primaries = interleaved.slice(0, primaryCount)
    const placements = allocateReplicas(primaries, interleaved.slice(primaryCount), request.replicas)
    const all: PlannedNode[] = [
      ...primaries,
      ...placements.map(({ replica }) => ({ ...replica, role: 'replica' as const })),
    ]
    for (const node of primaries) request.onEvent({ kind: 'note', text: `New master: ${formatAddress(node)}` })
    for (const { replica, primary } of placements)
      request.onEvent({
        kind: 'note',
        text: `Adding replica ${formatAddress(replica)} to ${formatAddress(primary)}`,
      })
    const moves = await planShareOfNewcomers(view, primaries, request)
    const replicates = placements.map(({ replica, primary }): Step => ({
      do: 'replicate',
      nodeId: replica.nodeId,
      primaryId: primary.nodeId,
      previousId: null,
      waitsForSync: true,
    }))
    return carryOut(
      view,
      {
        kind: 'grow',
        steps: [...joinSteps(view, all, primaries), ...replicates, ...moves],
        question: QUESTION,
        newcomers: all,
      },
      request,
    )
  })
}

function joinSteps(view: ClusterView, all: readonly PlannedNode[], primaries: readonly PlannedNode[]): Step[] {
  const members = view.loaded.map(({ myself }) => myself.nodeId)
  const functions = primaries.map(({ nodeId }): Step => ({
    do: 'copy-functions',
    sourceId: planPrimaries(view)[0]!.nodeId,
    targetId: nodeId,
  }))
  const nodeIds = all.map(({ nodeId }) => nodeId)
  const everybody = [...members, ...nodeIds]
  return [...functions, { do: 'meet', nodeIds: everybody, newcomerIds: nodeIds }, { do: 'joined', nodeIds: everybody }]
}

async function planShareOfNewcomers(
  view: ClusterView,
  primaries: readonly PlannedNode[],
  request: GrowRequest,
): Promise<Step[]> {
  const present = planPrimaries(view).filter(({ slots }) => slots.length > 0)
  const fresh = primaries.map(({ nodeId, host, port }) => ({
    nodeId,
    name: `${host}:${port}`,
    slots: [],
    replicaCount: 0,
  }))
  const plan = planRebalance(
    [...present, ...fresh].map((primary) => ({ ...primary, weight: 1 })),
    2,
  )
  return plan.kind === 'moves' ? planMoves(view, plan.moves, request, primaries) : []
}
