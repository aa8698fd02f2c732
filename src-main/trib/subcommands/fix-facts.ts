import type { ChangeRequest } from '../change/change.ts'
import type { ClusterView } from '../cluster-view.ts'
import { repairMessages } from '../messages/repair.ts'
import { countBySettingImporting, findHidingNodes, type HidingNode } from '../operation/hidden-slots.ts'
import { readSlotFacts } from '../operation/slot-facts.ts'
import type { Repair, SlotFact } from '../plan/fix/slot-fact.ts'

/** What repairs are planned from. */
export interface RepairFacts {
  readonly bySlot: ReadonlyMap<number, readonly SlotFact[]>
  /** Nodes with keys that `bySlot` lacks. A dry run does not look for those, because that takes commands that change a node. */
  readonly unseen: readonly HidingNode[]
}

/**
 * The facts of these slots, with the keys that nodes hide of them.
 * @throws TribRefusal, ConnectFailure
 */
export async function readRepairFacts(
  view: ClusterView,
  slots: readonly number[],
  request: ChangeRequest,
): Promise<RepairFacts> {
  const hiding = await findHidingNodes(view, request)
  const bySlot = await readSlotFacts(view, slots)
  if (request.isDryRun === true) return { bySlot, unseen: hiding }
  for (const one of hiding) {
    for (const [slot, keyCount] of await countBySettingImporting(one, slots)) {
      bySlot.set(
        slot,
        bySlot.get(slot)!.map((fact) => (fact.nodeId === one.myself.nodeId ? { ...fact, keyCount } : fact)),
      )
    }
  }
  return { bySlot, unseen: [] }
}

/** A repair that was planned without some keys can't promise anything for them. */
export function withDoubts(repair: Repair, { unseen }: RepairFacts): Repair {
  if (unseen.length === 0) return repair
  const names = unseen.map(({ node }) => node.name).join(' and ')
  return {
    ...repair,
    risk: repairMessages.riskUnknown(names),
  }
}
