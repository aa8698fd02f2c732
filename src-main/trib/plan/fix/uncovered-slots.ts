import { sortedRanges } from '../../../shared/slots.ts'
import { repairMessages } from '../../messages/repair.ts'
import type { Step } from '../step.ts'
import { gatherSteps, mostKeys, singleOwnerSteps } from './single-owner.ts'
import type { Repair, SlotFact } from './slot-fact.ts'

/** Repairs of uncovered slots, by how many nodes have keys of them. The user is asked about each kind separately. */
export interface CoverageRepairs {
  readonly none: readonly Repair[]
  readonly single: readonly Repair[]
  readonly several: readonly Repair[]
}

/**
 * Gives an owner to each slot that nobody serves: the node that has its keys, or most of them. If there are none, the primary with the
 * fewest slots gets it (redis-cli takes a random one).
 * @param factsBySlot for each uncovered slot, the facts of every reachable primary
 * @param slotCounts by node id, to keep the cluster even
 */
export function planCoverage(
  factsBySlot: ReadonlyMap<number, readonly SlotFact[]>,
  slotCounts: ReadonlyMap<string, number>,
): CoverageRepairs {
  const counts = new Map(slotCounts)
  const taken = new Map<
    SlotFact['nodeId'],
    { readonly fact: SlotFact; readonly slots: number[]; readonly isEmpty: boolean }
  >()
  const several: Repair[] = []
  const groups = { none: new Map(taken), single: new Map(taken) }
  for (const [slot, facts] of factsBySlot) {
    const holders = facts.filter(({ keyCount }) => keyCount > 0)
    if (holders.length > 1) {
      several.push(gatherRepair(slot, holders))
      continue
    }
    const owner = holders[0] ?? fewestSlots(facts, counts)
    counts.set(owner.nodeId, (counts.get(owner.nodeId) ?? 0) + 1)
    const group = holders.length === 0 ? groups.none : groups.single
    const entry = group.get(owner.nodeId) ?? { fact: owner, slots: [], isEmpty: holders.length === 0 }
    entry.slots.push(slot)
    group.set(owner.nodeId, entry)
  }
  // Each keeps its number of slots, but gets them in a row: clients fetch every range with CLUSTER SLOTS.
  const empty = [...groups.none.values()].flatMap(({ slots }) => slots).sort((a, b) => a - b)
  for (const [nodeId, entry] of groups.none)
    groups.none.set(nodeId, { ...entry, slots: empty.splice(0, entry.slots.length) })
  const repairs = (group: typeof taken): Repair[] =>
    [...group.values()].map(({ fact, slots, isEmpty }) => takeRepair(fact, slots, isEmpty))
  return { none: repairs(groups.none), single: repairs(groups.single), several }
}

function fewestSlots(facts: readonly SlotFact[], counts: ReadonlyMap<string, number>): SlotFact {
  return facts.reduce((least, fact) =>
    (counts.get(fact.nodeId) ?? 0) < (counts.get(least.nodeId) ?? 0) ? fact : least,
  )
}

function takeRepair({ nodeId, name }: SlotFact, slots: readonly number[], isEmpty: boolean): Repair {
  return {
    slots,
    lines: slots.map((slot) => `>>> Covering slot ${slot} with ${name}`),
    why: isEmpty ? repairMessages.coverEmpty(slots.length, name) : repairMessages.coverWithKeys(slots.length, name),
    risk: isEmpty ? repairMessages.lostKeysStayLost : repairMessages.presentKeysSafe,
    steps: [{ do: 'set-owner', nodeId, ranges: sortedRanges(slots) }],
  }
}

function gatherRepair(slot: number, holders: readonly SlotFact[]): Repair {
  const owner = mostKeys(holders)
  const others = holders.filter((fact) => fact !== owner)
  const steps: Step[] = [...singleOwnerSteps(slot, owner, others), ...gatherSteps(slot, owner.nodeId, others)]
  return {
    slots: [slot],
    lines: [`>>> Covering slot ${slot} moving keys to ${owner.name}`],
    why: repairMessages.coverByMostKeys(slot, holders.map(({ name }) => name).join(', '), owner.name),
    risk: repairMessages.stopsAtDifference,
    steps,
  }
}

/**
 * Puts the steps that gather keys last. Nodes accept no keys as long as any slot has no owner (cluster-require-full-coverage). Slots are opened
 * between the two: a node must have heard of the new owner by then, and hears of all of them at once.
 */
export function ownersFirst(steps: readonly Step[]): Step[] {
  const turn = ({ do: kind }: Step): number =>
    kind === 'open-slot' ? 1 : kind === 'gather-keys' || kind === 'close-slot' ? 2 : 0
  const isSingleRepair = steps.filter(({ do: kind }) => kind === 'set-owner').length < 2
  return isSingleRepair ? [...steps] : steps.toSorted((a, b) => turn(a) - turn(b))
}
