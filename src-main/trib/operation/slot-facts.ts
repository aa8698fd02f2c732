import type { ClusterView, LoadedNode } from '../cluster-view.ts'
import { countKeys } from '../mover/slot-commands.ts'
import type { SlotFact } from '../plan/fix/slot-fact.ts'
import { slotsOf } from '../../shared/slots.ts'
import { runningImports } from '../running-imports.ts'

/**
 * What every reachable primary says of the slots. Keys that Redis hides are not among them: see hidden-slots.ts.
 * @throws TribRefusal
 */
export async function readSlotFacts(view: ClusterView, slots: readonly number[]): Promise<Map<number, SlotFact[]>> {
  const facts = new Map(slots.map((slot): [number, SlotFact[]] => [slot, []]))
  const primaries = view.loaded.filter(({ myself }) => myself.role !== 'replica')
  const counts = await Promise.all(primaries.map((primary) => countSettledKeys(primary, slots)))
  for (const [i, { node, myself }] of primaries.entries()) {
    const owned = new Set(slotsOf(myself.slotRanges))
    const migrating = new Map(myself.migrating.map(({ slot, toNodeId }) => [slot, toNodeId]))
    const importing = new Map(myself.importing.map(({ slot, fromNodeId }) => [slot, fromNodeId]))
    slots.forEach((slot, j) => {
      facts.get(slot)!.push({
        nodeId: myself.nodeId,
        name: node.name,
        owns: owned.has(slot),
        keyCount: counts[i]![j]!,
        migratingTo: migrating.get(slot),
        importingFrom: importing.get(slot),
      })
    })
  }
  return facts
}

/** Leaves out keys that are arriving by an atomic migration, which Valkey counts. They are the server's to keep or drop. */
async function countSettledKeys({ node, myself }: LoadedNode, slots: readonly number[]): Promise<number[]> {
  const counts = await countKeys(node, slots)
  const owned = new Set(slotsOf(myself.slotRanges))
  if (slots.every((slot, i) => counts[i] === 0 || owned.has(slot))) return counts
  const arriving = new Set((await runningImports(node)).flatMap(({ ranges }) => slotsOf(ranges)))
  return slots.map((slot, i) => (arriving.has(slot) && !owned.has(slot) ? 0 : counts[i]!))
}
