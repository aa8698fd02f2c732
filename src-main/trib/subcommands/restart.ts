import {
  carryOut,
  refuseUnhealthy,
  withLoadedCluster,
  type ChangeOutcome,
  type ChangeRequest,
} from '../change/change.ts'
import type { ClusterView, LoadedNode } from '../cluster-view.ts'
import { tribMessages } from '../messages/trib.ts'
import { stepWords } from '../plan/step-words.ts'
import type { AgreedStep, Step } from '../plan/step.ts'
import { usersOf } from '../preflight/users.ts'
import { TribRefusal } from '../refusal.ts'
import { runIdOf } from '../steps/restart.ts'

const QUESTION = "Restart the nodes in this order? (type 'yes' to accept): "

/**
 * Restarts all nodes, one after the other, while the cluster goes on serving: replicas first, and each primary once a replica has taken over.
 * @throws TribRefusal
 */
export function restartNodes(request: ChangeRequest): Promise<ChangeOutcome> {
  return withLoadedCluster(request, async (view) => {
    refuseUnhealthy(view, request, 'restarting its nodes')
    const restarts = new Map(
      await Promise.all(view.loaded.map(async (one) => [one.myself.nodeId, await restartStep(one)] as const)),
    )
    const restartOf = (nodeId: string): Step => restarts.get(nodeId)!
    const steps = [...replicasOf(view).map(({ myself }) => restartOf(myself.nodeId)), ...primarySteps(view, restartOf)]
    const nameOf = (nodeId: string): string =>
      view.loaded.find(({ myself }) => myself.nodeId === nodeId)?.node.name ?? nodeId
    for (const step of steps) if (step.do !== 'agreed') request.onEvent({ kind: 'note', text: stepWords(step, nameOf) })
    return carryOut(
      view,
      { kind: 'restart', steps, question: QUESTION },
      { ...request, onEvent: telling(request, nameOf) },
    )
  })
}

async function restartStep({ myself: { nodeId }, node }: LoadedNode): Promise<Step> {
  const users = await usersOf(node)
  return { do: 'restart', nodeId, runId: await runIdOf(node), userNames: users && [...users.keys()] }
}

/** Adds a line for each step that takes time. */
function telling({ onEvent }: ChangeRequest, nameOf: (nodeId: string) => string): ChangeRequest['onEvent'] {
  return (event) => {
    onEvent(event)
    if (event.kind === 'step-begun' && event.step.do !== 'agreed')
      onEvent({ kind: 'step', text: stepWords(event.step, nameOf) })
  }
}

function primarySteps(view: ClusterView, restartOf: (nodeId: string) => Step): Step[] {
  const primaryIds = new Map(view.loaded.map(({ myself }) => [myself.nodeId, myself.primaryId ?? null]))
  return view.loaded
    .filter(({ myself }) => myself.role !== 'replica')
    .flatMap(({ myself: { nodeId, slotRanges }, node }): Step[] => {
      if (slotRanges.length === 0) return [restartOf(nodeId)]
      const successor = replicasOf(view).find(({ myself }) => myself.primaryId === nodeId)?.myself.nodeId
      if (successor === undefined) throw new TribRefusal('BAD_ARGUMENT', [tribMessages.noReplicaForRestart(node.name)])
      for (const [id, primaryId] of primaryIds) if (primaryId === nodeId) primaryIds.set(id, successor)
      primaryIds.set(successor, null).set(nodeId, successor)
      const agreed: AgreedStep = {
        do: 'agreed',
        nodes: [...primaryIds].map(([id, primaryId]) => ({ nodeId: id, primaryId })),
        waitForOk: true,
      }
      return [{ do: 'failover', nodeId: successor, mode: 'plain', primaryId: nodeId }, agreed, restartOf(nodeId)]
    })
}

function replicasOf(view: ClusterView): LoadedNode[] {
  return view.loaded.filter(({ myself }) => myself.role === 'replica')
}
