import type { ClusterView, LoadedNode } from '../cluster-view.ts'
import { hasBeenReplica } from '../mover/copies.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import { slotsOf } from '../../shared/slots.ts'
import { tribMessages } from '../messages/trib.ts'
import { TribRefusal } from '../refusal.ts'
import type { JournalPlace } from './data-folder.ts'
import { listAllJournals } from './journal.ts'
import type { CopiedSlots, JournalState } from './journal-record.ts'

/*
 * A move that was interrupted may have left copies at its target, and a rollback at the source. Only its journal tells them from keys that
 * have moved, so a repair or another move would bring back what clients have deleted or changed since.
 */

export function journalsWithCopies(place: JournalPlace): JournalState[] {
  return listAllJournals(place).filter(({ outcome, copies }) => outcome === undefined && copies.size > 0)
}

/** The steps whose copies may be in this cluster, at a node that answers. @throws ConnectFailure */
export async function stepsWithCopies(
  { header: { plan }, copies }: JournalState,
  view: ClusterView,
): Promise<number[]> {
  const found: number[] = []
  for (const [index, copied] of copies) {
    const step = plan.steps[index]
    if (step?.do !== 'move-slots') continue
    const [source, target, holder] = [step.sourceId, step.targetId, copied.nodeId].map((nodeId) =>
      primaryFor(nodeId, plan, view),
    )
    const owner = holder === source ? target : source
    if (owner !== undefined && holder !== undefined && owner !== holder && (await mayHold(holder, copied)))
      found.push(index)
  }
  return found
}

/** Call it before a new move. @throws TribRefusal NEEDS_FIX, ConnectFailure */
export async function refuseMovingOntoCopies(
  { kind, steps }: OperationPlan,
  view: ClusterView,
  place: JournalPlace,
): Promise<void> {
  const moving = new Set(
    steps.flatMap((step) => (step.do === 'move-slots' && kind !== 'fix' ? slotsOf(step.ranges) : [])),
  )
  for (const journal of moving.size === 0 ? [] : journalsWithCopies(place)) {
    const slot = (await stepsWithCopies(journal, view))
      .flatMap((index) => slotsOf(journal.copies.get(index)!.ranges))
      .find((one) => moving.has(one))
    if (slot === undefined) continue
    const { operationId } = journal.header
    throw new TribRefusal('NEEDS_FIX', [tribMessages.copiesLeft(operationId, slot)])
  }
}

/** The node itself or, after a failover, the one that has taken its place. */
function primaryFor(nodeId: string, { nodes }: OperationPlan, { loaded }: ClusterView): LoadedNode | undefined {
  const own = loaded.find(({ myself }) => myself.nodeId === nodeId)?.myself
  const ids =
    own === undefined
      ? nodes.flatMap((node) => (node.primaryId === nodeId ? [node.nodeId] : []))
      : [own.primaryId ?? nodeId]
  return loaded.find(({ myself }) => myself.role === 'primary' && ids.includes(myself.nodeId))
}

/** A replica gets the copies, but doesn't know that their slots are open. */
async function mayHold({ node, myself }: LoadedNode, copied: CopiedSlots): Promise<boolean> {
  const owned = new Set(slotsOf(myself.slotRanges))
  const slots = new Set(slotsOf(copied.ranges).filter((slot) => !owned.has(slot)))
  if (myself.importing.some(({ slot }) => slots.has(slot))) return true
  return slots.size > 0 && (myself.nodeId !== copied.nodeId || (await hasBeenReplica(node, copied)))
}
