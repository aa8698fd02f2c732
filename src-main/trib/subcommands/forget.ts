import { carryOut, withLoadedCluster, type ChangeOutcome, type ChangeRequest } from '../change.ts'
import type { ClusterView } from '../cluster-view.ts'
import { addressesOf, findMember, type KnownMember } from '../node-choice.ts'
import { TribRefusal } from '../refusal.ts'

export interface ForgetRequest extends ChangeRequest {
  /** The node's id, the beginning of it, or host:port. */
  readonly nodeId: string
}

/**
 * Makes all members forget a node that is gone for good.
 * @throws TribRefusal if it answers, serves slots, or was getting one
 */
export function forgetNode(request: ForgetRequest): Promise<ChangeOutcome> {
  return withLoadedCluster(request, async (view) => {
    const gone = await findMember(listedByAny(view), request.nodeId, 1)
    if (gone === undefined) throw new TribRefusal('UNKNOWN_NODE', [`[ERR] No such node ID ${request.nodeId}`])
    const { nodeId } = gone
    if (view.loaded.some(({ myself }) => myself.nodeId === nodeId)) throw new TribRefusal('BAD_ARGUMENT', [`[ERR] Node ${nodeId} answers. Remove it with del-node, or it will come back.`])
    if (view.loaded.some(({ lines }) => lines.some((line) => line.nodeId === nodeId && line.slotRanges.length > 0))) throw new TribRefusal('NODE_HAS_SLOTS', [`[ERR] Node ${nodeId} still serves slots. First give them to other nodes: fix --fix-with-unreachable-masters.`])
    refuseTargetOfOpenSlot(view, nodeId)
    request.onEvent({ kind: 'step', text: 'Sending CLUSTER FORGET messages to the cluster...' })
    return carryOut(view, { kind: 'forget', steps: [{ do: 'forget', nodeId }] }, request)
  })
}

/** A node closes the slots that it was giving to one that it forgets, and nobody would look for the keys that had left. */
function refuseTargetOfOpenSlot({ loaded }: ClusterView, nodeId: string): void {
  const open = loaded.flatMap(({ myself }) => (myself.role === 'primary' ? myself.migrating : [])).find(({ toNodeId }) => toNodeId === nodeId)
  if (open === undefined) return
  throw new TribRefusal('NEEDS_FIX', [
    `[ERR] Slot ${open.slot} is on its way to node ${nodeId}, which may have the only copies of some of its keys.`,
    '      Bring the node back, and resume the move or run fix. To give these keys up instead: fix --fix-with-unreachable-masters.',
  ])
}

/** Every node that any member lists, because the seed may have forgotten a node that others still know. */
function listedByAny(view: ClusterView): KnownMember[] {
  const members = new Map<string, KnownMember>()
  for (const { lines } of view.loaded) for (const line of lines) if (!members.has(line.nodeId)) members.set(line.nodeId, { nodeId: line.nodeId, addresses: addressesOf(line) })
  return [...members.values()]
}
