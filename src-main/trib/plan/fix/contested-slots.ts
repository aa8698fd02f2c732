import { type SlotRange, rangesOf, sortedRanges, slotsOf } from '../../../shared/slots.ts'
import { repairMessages } from '../../messages/repair.ts'
import type { SetOwnerStep, Step, TellOwnerStep } from '../step.ts'
import { gatherSteps, mostKeys, tellAllSteps } from './single-owner.ts'
import type { Repair, SlotFact } from './slot-fact.ts'

/**
 * For slots that several primaries claim: the one with the most keys keeps a slot. The others drop all their claims before any owner repeats
 * its own, because that takes a new epoch, for which a rival would delete its keys of all slots that both still claim. The keys that the
 * others keep are strays then.
 */
export function planRivalClaims(factsBySlot: ReadonlyMap<number, readonly SlotFact[]>): Repair {
  const contests = [...factsBySlot].map(([slot, facts]) => {
    const claimants = facts.filter(({ owns }) => owns)
    const owner = mostKeys(claimants)
    return { slot, claimants, owner, rivals: claimants.filter((fact) => fact !== owner) }
  })
  const drops = contests.flatMap(({ slot, owner, rivals }) =>
    rivals.map(({ nodeId }): TellOwnerStep => ({
      do: 'tell-owner',
      nodeId,
      ownerId: owner.nodeId,
      ranges: [[slot, slot]],
    })),
  )
  const claims = contests.map(({ slot, owner }): SetOwnerStep => ({
    do: 'set-owner',
    nodeId: owner.nodeId,
    ranges: [[slot, slot]],
  }))
  const names = new Set(contests.flatMap(({ claimants }) => claimants.map(({ name }) => name)))
  const slots = [...factsBySlot.keys()]
  return {
    slots,
    lines: contests.flatMap(({ slot, owner }) => [
      `>>> Fixing multiple owners for slot ${slot}...`,
      `>>> Setting slot ${slot} owner: ${owner.name}`,
    ]),
    why: repairMessages.contested([...names].join(' and '), slots.length),
    risk: repairMessages.keysStay,
    steps: [
      ...joined(drops),
      ...joined(claims),
      ...joined(contests.flatMap(({ slot, owner }) => tellAllSteps(slot, owner.nodeId, factsBySlot.get(slot)!))),
    ],
  }
}

/** Makes one step of those that differ in their slots only. */
function joined<S extends TellOwnerStep | SetOwnerStep>(steps: readonly S[]): S[] {
  const groups = Map.groupBy(steps, ({ ranges: _, ...rest }) => JSON.stringify(rest))
  return [...groups.values()].map((alike) => ({
    ...alike[0]!,
    ranges: rangesOf(alike.flatMap(({ ranges }) => slotsOf(ranges))),
  }))
}

/** For keys at a node that doesn't serve their slot, where no client finds them: moves them to the slot's owner. */
export function planStray(slot: number, facts: readonly SlotFact[]): Repair {
  const owner = facts.find(({ owns }) => owns)!
  const strangers = facts.filter((fact) => fact !== owner && fact.keyCount > 0)
  const opens = strangers.map(({ nodeId }): Step => ({
    do: 'open-slot',
    slot,
    nodeId,
    state: 'importing',
    peerId: owner.nodeId,
  }))
  return {
    slots: [slot],
    lines: [
      `>>> Moving ${strangers.reduce((sum, { keyCount }) => sum + keyCount, 0)} stray key(s) of slot ${slot} to its owner ${owner.name}`,
    ],
    why: repairMessages.unreachableKeys(
      slot,
      owner.name,
      strangers.map(({ name }) => name).join(' and '),
      strangers.length,
    ),
    risk: repairMessages.stopsAtStrayDifference,
    steps: [...opens, ...gatherSteps(slot, owner.nodeId, strangers)],
  }
}

/** What one node wrongly believes about who serves some slots. */
export interface WrongBelief {
  readonly nodeId: string
  readonly name: string
  readonly ownerId: string
  readonly ownerName: string
  readonly slots: readonly number[]
  /** Replicas can't be told. They believe the claim with the higher epoch. */
  readonly isReplica: boolean
}

/**
 * For a node that doesn't know who serves some slots, although their owner says so: the owner claims them anew, and a primary is also told
 * directly.
 */
export function planBelief({ nodeId, name, ownerId, ownerName, slots, isReplica }: WrongBelief): Repair {
  const ranges: SlotRange[] = sortedRanges(slots)
  const tell: Step[] = isReplica ? [] : [{ do: 'tell-owner', nodeId, ownerId, ranges }]
  return {
    slots,
    lines: [`>>> Telling ${name} that ${ownerName} serves ${slots.length} slot(s)`],
    why: repairMessages.ownerUnknown(name, ownerName, slots.length),
    risk: repairMessages.onlyViewChanges,
    steps: [...tell, { do: 'set-owner', nodeId: ownerId, ranges }],
  }
}

/** The same without a new claim, for a node that ignores claims. */
export function planTelling(belief: WrongBelief): Repair {
  const repair = planBelief(belief)
  return { ...repair, steps: repair.steps.filter((step) => step.do === 'tell-owner') }
}
