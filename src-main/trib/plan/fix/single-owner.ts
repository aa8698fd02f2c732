import type { Step, TellOwnerStep } from '../step.ts'
import type { SlotFact } from './slot-fact.ts'

/** The node with the most keys. If several have equally many, the one that says it owns the slot, then one that is importing it, then the first. */
export function mostKeys(facts: readonly SlotFact[]): SlotFact {
  const rank = (fact: SlotFact): number => (fact.owns ? 2 : fact.importingFrom !== undefined ? 1 : 0)
  return [...facts].sort((a, b) => b.keyCount - a.keyCount || rank(b) - rank(a))[0]!
}

/**
 * Makes one node the owner, and all others with claims or keys importers, in the only order in which none deletes its keys. A node does
 * that as soon as it hears of a greater claim to a slot that it takes for its own, so the others drop their claims first. And they import
 * only after the owner has made its claim: Valkey 8 and later take back a slot that they import from a node that doesn't claim it.
 */
export function singleOwnerSteps(slot: number, owner: SlotFact, others: readonly SlotFact[]): Step[] {
  return [
    ...others.map(({ nodeId }): Step => ({ do: 'tell-owner', nodeId, ownerId: owner.nodeId, ranges: [[slot, slot]] })),
    { do: 'set-owner', nodeId: owner.nodeId, ranges: [[slot, slot]] },
    ...others.map(({ nodeId }): Step => ({ do: 'open-slot', slot, nodeId, state: 'importing', peerId: owner.nodeId })),
  ]
}

/** Moves the keys of importers to the owner, and closes the slot at the importers. */
export function gatherSteps(slot: number, ownerId: string, importers: readonly SlotFact[]): Step[] {
  return importers.flatMap(({ nodeId }): Step[] => [
    { do: 'gather-keys', slot, sourceId: nodeId, targetId: ownerId },
    { do: 'close-slot', slot, nodeId },
  ])
}

/** Tells all primaries who serves the slot, because moving its keys announces nothing by itself. */
export function tellAllSteps(slot: number, ownerId: string, facts: readonly SlotFact[]): TellOwnerStep[] {
  return facts
    .filter(({ nodeId }) => nodeId !== ownerId)
    .map(({ nodeId }) => ({ do: 'tell-owner', nodeId, ownerId, ranges: [[slot, slot]] }))
}
