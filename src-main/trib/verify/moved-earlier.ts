import type { JournalState } from '../operation/journal-record.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { slotsOf } from '../../shared/slots.ts'
import { TribRefusal } from '../refusal.ts'
import { holdersAmong, reachable, shardMembers } from './holders.ts'

/**
 * Verifies the slots that an earlier process has handed over, before more follow them. Their new owner may have lost keys since.
 * @returns why no more slots may move
 * @throws ConnectFailure
 */
export async function lossInMovedSlots(
  { header: { plan }, slots: touched }: JournalState,
  { nodes, verification }: OperationContext,
): Promise<TribRefusal | undefined> {
  const views = await reachable(
    nodes,
    nodes.members.map(({ nodeId }) => nodeId),
  )
  const open = new Set(
    views.flatMap(({ myself }) => [...myself.migrating, ...myself.importing].map(({ slot }) => slot)),
  )
  try {
    for (const [index, step] of plan.steps.entries()) {
      if (step.do !== 'move-slots') continue
      const shard = shardMembers(nodes, [step.targetId])
      for (const { myself } of holdersAmong(
        views.filter((view) => shard.includes(view.myself.nodeId)),
        nodes,
      )) {
        const owned = new Set(slotsOf(myself.slotRanges))
        const slots = slotsOf(touched.get(index) ?? []).filter((slot) => owned.has(slot) && !open.has(slot))
        if (slots.length > 0)
          await verification?.afterBatch({
            sourceId: step.sourceId,
            targetId: myself.nodeId,
            slots: [...new Set(slots)],
          })
      }
    }
    return undefined
  } catch (error) {
    if (error instanceof TribRefusal && error.code === 'KEYS_MISSING') return error
    throw error
  }
}
