import type { Message } from '../../../shared/message.ts'
import { repairMessages } from '../../messages/repair.ts'
import type { Step } from '../step.ts'
import { gatherSteps, mostKeys, singleOwnerSteps, tellAllSteps } from './single-owner.ts'
import type { Repair, SlotFact } from './slot-fact.ts'

/**
 * Plans what to do about a slot left migrating or importing. Covers the cases of clusterManagerFixOpenSlot, and those that it gives up on.
 * @param facts of every reachable primary, in the order the cluster was read
 */
export function planOpenSlot(slot: number, facts: readonly SlotFact[]): Repair {
  const holders = facts.filter(({ owns, keyCount }) => owns || keyCount > 0)
  const soleOwner = holders.length === 1 && holders[0]!.owns ? holders[0] : undefined
  const foundLines = [`>>> Fixing open slot ${slot}`, ...strangerLines(slot, facts)]
  const migrating = facts.filter(({ migratingTo }) => migratingTo !== undefined)
  const importing = facts.filter(
    (fact) =>
      fact.migratingTo === undefined && (fact.importingFrom !== undefined || (fact !== soleOwner && fact.keyCount > 0)),
  )
  const stateLines = [...stateLine('migrating', migrating), ...stateLine('importing', importing)]
  if (soleOwner !== undefined)
    return withLines([...foundLines, ...stateLines], settle(slot, soleOwner, migrating, importing, facts, []))
  const server = onlyServer(facts)
  const target = holders.find((fact) => server?.migratingTo === fact.nodeId && fact.importingFrom === server.nodeId)
  // A migrating node takes no keys back (it answers RESTORE with ASK). It would have to close the slot first, and clients would miss the
  // keys that have already left.
  if (server !== undefined && target !== undefined && holders.length === 2)
    return withLines([...foundLines, ...stateLines], onward(slot, server, target, [], []))
  const owner = mostKeys(facts)
  const others = holders.filter((fact) => fact !== owner)
  const electionLines = [
    '>>> No single clear owner for the slot, selecting an owner by # of keys...',
    `*** Configuring ${owner.name} as the slot owner`,
  ]
  const lines = [...foundLines, ...stateLines, ...electionLines]
  if (server !== undefined && others.length === 1) {
    const [other] = others as [SlotFact]
    // Clients can reach all of its keys all the time, because each of the two nodes redirects them to the other.
    if (other === server) return withLines(lines, onward(slot, server, owner, [], []))
    // The other node is ready to give its keys back, and each further command would keep them from clients for longer.
    if (owner === server && other.importingFrom === server.nodeId)
      return withLines(lines, toOwner(slot, owner, [other], facts, []))
  }
  const steps = singleOwnerSteps(slot, owner, others)
  const stillMigrating = migrating.filter((fact) => fact !== owner && !others.includes(fact))
  const nowImporting = facts.filter((fact) => fact !== owner && (importing.includes(fact) || others.includes(fact)))
  return withLines(lines, settle(slot, owner, stillMigrating, nowImporting, facts, steps))
}

/** The node that serves the slot; undefined if others claim it, too, or if a node without keys has it open. */
function onlyServer(facts: readonly SlotFact[]): SlotFact | undefined {
  const [server, ...rivals] = facts.filter(({ owns }) => owns)
  const openElsewhere = facts.filter(
    (fact) =>
      fact !== server && fact.keyCount === 0 && (fact.importingFrom !== undefined || fact.migratingTo !== undefined),
  )
  return rivals.length + openElsewhere.length > 0 ? undefined : server
}

/** For a slot that has one owner: deals with the states that were left open. */
function settle(
  slot: number,
  owner: SlotFact,
  migrating: readonly SlotFact[],
  importing: readonly SlotFact[],
  facts: readonly SlotFact[],
  before: readonly Step[],
): Repair {
  const stale = migrating.filter((fact) => fact !== owner && fact.keyCount === 0)
  const closes = stale.map(({ nodeId }): Step => ({ do: 'close-slot', slot, nodeId }))
  const steps = [...before, ...closes]
  const [source] = migrating.filter((fact) => !stale.includes(fact))
  if (source === undefined)
    return importing.length > 0
      ? toOwner(slot, owner, importing, facts, steps)
      : closedOnly(slot, owner, facts, steps, stale)
  if (importing.length === 1) return onward(slot, source, importing[0]!, [], steps)
  if (importing.length > 1) return oneOfSeveral(slot, source, importing, steps)
  return {
    slots: [slot],
    lines: [`>>> Case 4: Closing slot ${slot} on ${source.name}`],
    why: repairMessages.nobodyImports(slot, source.name),
    risk: repairMessages.nothingMoves,
    steps: [...steps, { do: 'close-slot', slot, nodeId: source.nodeId }],
  }
}

function onward(
  slot: number,
  source: SlotFact,
  target: SlotFact,
  others: readonly SlotFact[],
  before: readonly Step[],
): Repair {
  const where =
    others.length === 0
      ? `Case 1: Moving slot ${slot} from ${source.name} to ${target.name}`
      : `Case 3: Moving slot ${slot} from ${source.name} to ${target.name} and closing it on all the other importing nodes.`
  return {
    slots: [slot],
    lines: [`>>> ${where}`],
    why: repairMessages.interruptedMove(slot, source.name, target.name),
    risk: repairMessages.movesInBatches,
    steps: [
      ...before,
      { do: 'move-slots', sourceId: source.nodeId, targetId: target.nodeId, ranges: [[slot, slot]] },
      ...others.map(({ nodeId }): Step => ({ do: 'close-slot', slot, nodeId })),
    ],
  }
}

function oneOfSeveral(slot: number, source: SlotFact, importing: readonly SlotFact[], before: readonly Step[]): Repair {
  const target = importing.find(({ nodeId }) => nodeId === source.migratingTo)
  const others = importing.filter((fact) => fact !== target)
  if (target !== undefined) return onward(slot, source, target, others, before)
  return {
    slots: [slot],
    lines: [`>>> Case 3: Closing slot ${slot} on both migrating and importing nodes.`],
    why: repairMessages.mismatchedEnds(slot, source.name, importing.map(({ name }) => name).join(', ')),
    risk: repairMessages.nothingMoves,
    steps: [...before, ...[source, ...importing].map(({ nodeId }): Step => ({ do: 'close-slot', slot, nodeId }))],
  }
}

function toOwner(
  slot: number,
  owner: SlotFact,
  importing: readonly SlotFact[],
  facts: readonly SlotFact[],
  before: readonly Step[],
): Repair {
  const importers = importing.filter((fact) => fact !== owner)
  // set-owner also closes the slot at the new owner.
  const isClosed =
    before.some((step) => step.do === 'set-owner') ||
    (owner.importingFrom === undefined && owner.migratingTo === undefined)
  const ownState: Step[] = isClosed ? [] : [{ do: 'close-slot', slot, nodeId: owner.nodeId }]
  return {
    slots: [slot],
    lines: [`>>> Case 2: Moving all the ${slot} slot keys to its owner ${owner.name}`],
    why: repairMessages.belongsTo(
      slot,
      owner.name,
      importers.length === 0 ? repairMessages.openAtOwner : rivalsText(importers),
    ),
    risk: importers.length === 0 ? repairMessages.nothingMoves : repairMessages.movesInBatches,
    steps: [
      ...before,
      ...ownState,
      ...gatherSteps(slot, owner.nodeId, importers),
      ...tellAllSteps(slot, owner.nodeId, facts),
    ],
  }
}

function closedOnly(
  slot: number,
  owner: SlotFact,
  facts: readonly SlotFact[],
  steps: readonly Step[],
  stale: readonly SlotFact[],
): Repair {
  return {
    slots: [slot],
    lines: stale.map(({ name }) => `>>> Case 4: Closing slot ${slot} on ${name}`),
    why: repairMessages.onlyOwnerHasKeys(slot, owner.name),
    risk: repairMessages.nothingMoves,
    steps: [...steps, ...tellAllSteps(slot, owner.nodeId, facts)],
  }
}

function rivalsText(importers: readonly SlotFact[]): Message {
  const names = importers.map(({ name }) => name).join(' and ')
  const hasKeys = importers.some(({ keyCount }) => keyCount > 0)
  return repairMessages.openAtOthers(names, hasKeys)
}

function strangerLines(slot: number, facts: readonly SlotFact[]): string[] {
  return facts
    .filter(({ owns, keyCount }) => !owns && keyCount > 0)
    .map(({ name }) => `*** Found keys about slot ${slot} in non-owner node ${name}!`)
}

function stateLine(word: string, facts: readonly SlotFact[]): string[] {
  return facts.length === 0 ? [] : [`Set as ${word} in: ${facts.map(({ name }) => name).join(',')}`]
}

function withLines(lines: readonly string[], repair: Repair): Repair {
  return { ...repair, lines: [...lines, ...repair.lines] }
}
