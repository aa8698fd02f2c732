import { carryOut, withLoadedCluster, type ChangeOutcome, type ChangeRequest } from '../change/change.ts'
import { replicasOf } from '../cluster-view.ts'
import { tribMessages } from '../messages/trib.ts'
import { chooseNode } from '../node-choice.ts'
import { TribRefusal } from '../refusal.ts'

export interface ReplicateRequest extends ChangeRequest {
  readonly nodeId: string
  readonly primaryId: string
}

/** Makes a node without slots the replica of a primary. @throws TribRefusal */
export function replicateNode(request: ReplicateRequest): Promise<ChangeOutcome> {
  return withLoadedCluster(request, async (view) => {
    const replica = await chooseNode(view, request.nodeId)
    const primary = await chooseNode(view, request.primaryId)
    if (primary.myself.role === 'replica')
      throw new TribRefusal('UNKNOWN_NODE', [tribMessages.isReplica(primary.node.name)])
    if (replica === primary) throw new TribRefusal('BAD_ARGUMENT', [tribMessages.ownReplica])
    if (replica.myself.slotRanges.length > 0)
      throw new TribRefusal('NODE_HAS_SLOTS', [tribMessages.servesSlots(replica.node.name)])
    request.onEvent({ kind: 'step', text: `${replica.node.name} as replica of ${primary.node.name}` })
    const former = view.loaded.find(({ myself }) => myself.nodeId === replica.myself.primaryId)
    if (former?.myself.slotRanges.length && former !== primary && replicasOf(former.node, view.loaded).length === 1)
      request.onEvent({ kind: 'warning', text: tribMessages.takesLastReplica(former.node.name) })
    const step = {
      do: 'replicate',
      nodeId: replica.myself.nodeId,
      primaryId: primary.myself.nodeId,
      previousId: replica.myself.primaryId ?? null,
      waitsForSync: true,
    } as const
    return carryOut(view, { kind: 'replicate', steps: [step] }, request)
  })
}
