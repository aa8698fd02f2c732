import { carryOut, withLoadedCluster, type ChangeOutcome, type ChangeRequest } from '../change/change.ts'
import type { ClusterView } from '../cluster-view.ts'
import { tribMessages } from '../messages/trib.ts'
import { addressesOf, findMember, type KnownMember } from '../node-choice.ts'
import { refuseForgettingKeys } from '../preflight/open-slots.ts'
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
    if (gone === undefined) throw new TribRefusal('UNKNOWN_NODE', [tribMessages.noSuchNode(request.nodeId)])
    const { nodeId } = gone
    if (view.loaded.some(({ myself }) => myself.nodeId === nodeId))
      throw new TribRefusal('BAD_ARGUMENT', [tribMessages.stillAnswers(nodeId)])
    refuseForgettingKeys(view, nodeId)
    request.onEvent({ kind: 'step', text: 'Sending CLUSTER FORGET messages to the cluster...' })
    return carryOut(view, { kind: 'forget', steps: [{ do: 'forget', nodeId }] }, request)
  })
}

/** Every node that any member lists, because the seed may have forgotten a node that others still know. */
function listedByAny(view: ClusterView): KnownMember[] {
  const members = new Map<string, KnownMember>()
  for (const { lines } of view.loaded)
    for (const line of lines)
      if (!members.has(line.nodeId)) members.set(line.nodeId, { nodeId: line.nodeId, addresses: addressesOf(line) })
  return [...members.values()]
}
