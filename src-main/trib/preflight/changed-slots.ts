import type { ClusterNodeLine } from '../../client/replies/nodes.ts'
import type { Message } from '../../shared/message.ts'
import type { LoadedNode } from '../cluster-view.ts'
import type { OperationPlan, SlotClaim } from '../plan/operation-plan.ts'
import { rangesOf, slotsOf } from '../../shared/slots.ts'
import { preflightMessages } from '../messages/preflight.ts'
import type { Step } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { slotsOfStep } from '../verify/scope.ts'

/*
 * A journal or a saved plan may be used after others have moved its slots. Its steps would then take a slot from an owner that they know
 * nothing of, or close a slot whose keys are on their way to a third node.
 */

/** Which primaries serve or import the slots of a repair, for its plan. */
export function claimsOf(steps: readonly Step[], members: readonly LoadedNode[]): SlotClaim[] {
  const slots = new Set(steps.flatMap(slotsOfStep))
  return primariesOf(members).flatMap(({ myself }) => {
    const [served, imported] = [slotsOf(myself.slotRanges), importedBy(myself)].map((own) =>
      rangesOf(own.filter((slot) => slots.has(slot))),
    )
    return served!.length + imported!.length === 0
      ? []
      : [{ nodeId: myself.nodeId, served: served!, imported: imported! }]
  })
}

/**
 * @param left the steps that are still to be done, or to be undone
 * @throws TribRefusal NEEDS_FIX
 */
export function refuseChangedSlots(
  plan: OperationPlan,
  left: readonly Step[],
  direction: 'forward' | 'back',
  members: readonly LoadedNode[],
): void {
  const isRepair = plan.kind === 'fix'
  const slots = new Set(left.flatMap((step) => (isRepair || step.do === 'move-slots' ? slotsOfStep(step) : [])))
  if (slots.size === 0) return
  const { owners, importers } = expectedNodes(plan, members)
  // The rollback of a move leaves alone what others serve, and says so. Older repairs don't say who was importing.
  const [checksOwners, checksImporters] = [isRepair || direction === 'forward', !isRepair || plan.claims !== undefined]
  for (const { node, myself, lines } of primariesOf(members)) {
    const refuse = (slot: number, what: Message): never => {
      const advice = isRepair ? preflightMessages.fixAnew : preflightMessages.finishOrPlanAnew
      throw new TribRefusal('NEEDS_FIX', [preflightMessages.slotChanged(slot, what, advice)])
    }
    for (const slot of checksOwners ? slotsOf(myself.slotRanges) : [])
      if (slots.has(slot) && !owners.has(slot, myself.nodeId)) refuse(slot, preflightMessages.servesSlot(node.name))
    for (const slot of checksImporters ? importedBy(myself) : [])
      if (slots.has(slot) && !importers.has(slot, myself.nodeId)) refuse(slot, preflightMessages.importsSlot(node.name))
    // A node that has joined since is not among the members, but these know it.
    for (const line of lines.filter(
      ({ nodeId, role }) => role === 'primary' && !plan.nodes.some((planned) => planned.nodeId === nodeId),
    )) {
      const coming = myself.migrating.flatMap(({ slot, toNodeId }) => (toNodeId === line.nodeId ? [slot] : []))
      const slot = [...(checksOwners ? slotsOf(line.slotRanges) : []), ...coming].find((one) => slots.has(one))
      if (slot !== undefined && !isGone(line) && !owners.has(slot, line.nodeId))
        refuse(slot, preflightMessages.servesOrImportsSlot(line.nodeId))
    }
  }
}

/** Who may serve each slot at some point of the plan, and who may import it. */
function expectedNodes(
  plan: OperationPlan,
  members: readonly LoadedNode[],
): { readonly owners: ShardSlots; readonly importers: ShardSlots } {
  const [owners, importers] = [new ShardSlots(plan, members), new ShardSlots(plan, members)]
  for (const { nodeId, served, imported } of plan.claims ?? []) {
    owners.add(nodeId, slotsOf(served))
    importers.add(nodeId, slotsOf([...served, ...imported]))
  }
  for (const step of plan.steps) {
    const slots = slotsOfStep(step)
    for (const nodeId of ownersIn(step)) owners.add(nodeId, slots)
    for (const nodeId of [
      ...ownersIn(step),
      ...(step.do === 'gather-keys' ? [step.sourceId] : step.do === 'open-slot' ? [step.nodeId] : []),
    ])
      importers.add(nodeId, slots)
  }
  return { owners, importers }
}

function ownersIn(step: Step): string[] {
  if (step.do === 'move-slots') return [step.sourceId, step.targetId]
  if (step.do === 'set-owner' || step.do === 'add-slots') return [step.nodeId]
  if (step.do === 'gather-keys') return [step.targetId]
  return step.do === 'tell-owner' ? [step.ownerId] : []
}

/** Slots by node, where a replica that has taken over counts as the primary that it has replaced. */
class ShardSlots {
  private readonly slotsById = new Map<string, Set<number>>()
  private readonly plan: OperationPlan
  private readonly members: readonly LoadedNode[]

  constructor(plan: OperationPlan, members: readonly LoadedNode[]) {
    this.plan = plan
    this.members = members
  }

  add(nodeId: string, slots: readonly number[]): void {
    const replicaIds = this.plan.nodes.flatMap((node) => (node.primaryId === nodeId ? [node.nodeId] : []))
    const presentId = this.members.find(({ myself }) => myself.nodeId === nodeId)?.myself.primaryId
    const plannedIds = this.plan.steps.flatMap((step) =>
      step.do === 'replicate' && step.primaryId === nodeId ? [step.nodeId] : [],
    )
    // A primary that has given away its last slot follows one of another shard, which is no failover.
    const isOtherShard = this.plan.nodes.some((node) => node.nodeId === presentId && node.role === 'primary')
    for (const id of [
      nodeId,
      ...replicaIds,
      ...plannedIds,
      ...(presentId === undefined || isOtherShard ? [] : [presentId]),
    ]) {
      const own = this.slotsById.get(id) ?? new Set()
      for (const slot of slots) own.add(slot)
      this.slotsById.set(id, own)
    }
  }

  has(slot: number, nodeId: string): boolean {
    return this.slotsById.get(nodeId)?.has(slot) === true
  }
}

function primariesOf(members: readonly LoadedNode[]): LoadedNode[] {
  return members.filter(({ myself }) => myself.role === 'primary')
}

function importedBy({ importing }: ClusterNodeLine): number[] {
  return importing.map(({ slot }) => slot).sort((a, b) => a - b)
}

/** A plan names only nodes that answered, and a repair may take the slots of the others. */
function isGone({ flags, linkState }: ClusterNodeLine): boolean {
  return linkState === 'disconnected' || flags.has('fail') || flags.has('fail?')
}
