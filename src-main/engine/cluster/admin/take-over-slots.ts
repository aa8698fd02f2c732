import { bumpConfigEpoch } from '../epochs.ts'
import { isReplica } from '../node.ts'
import { moveSlot } from '../slots.ts'
import type { Step } from '../step.ts'
import { type AdminReply, OK, refuse } from './command.ts'

/**
 * Makes this node the owner of slots that another node serves. It takes a new configEpoch, so that every node accepts
 * the claim, and tells all of them at once (performSlotImportJobFailover of Valkey 9). All slots move, or none.
 */
export function takeOverSlots(step: Step, slots: readonly number[], sourceId: string): AdminReply {
  const { state } = step
  const { myself } = state
  if (isReplica(myself)) return refuse('Slot migration can only be used on primary nodes.')
  if (slots.some((slot) => state.slotOwners[slot]?.id !== sourceId))
    return refuse('Slots are no longer owned by source node')
  bumpConfigEpoch(step)
  // Other nodes would not accept the claim with an equal epoch. The two nodes resolve such a collision within a heartbeat.
  if ((state.nodes.get(sourceId)?.configEpoch ?? 0n) >= myself.configEpoch)
    return refuse('The configEpoch of the source is not below that of this node')
  for (const slot of slots) moveSlot(step, myself, slot)
  step.later('updateState', 'saveConfig', 'fsyncConfig', 'broadcastPong')
  return OK
}
