import type { BusHeader } from '../../bus/message.ts'
import { FLAG_MIGRATE_TO, FLAG_PRIMARY, FLAG_REPLICA } from '../flags.ts'
import { addReplica, type ClusterNode, isPrimary, removeReplica } from '../node.ts'
import { becomePrimary } from '../roles.ts'
import { moveSlot, releaseAllSlots } from '../slots.ts'
import type { Step } from '../step.ts'

/** Records the role that the sender claims: primary, or replica of another node. */
export function readRole(step: Step, sender: ClusterNode, header: BusHeader): void {
  if (header.replicaOf === undefined) return becomePrimary(step, sender)
  const primary = step.state.nodes.get(header.replicaOf)
  if (isPrimary(sender) && primary && header.configEpoch >= sender.configEpoch)
    passOnImportedSlots(step, sender, primary)
  if (isPrimary(sender)) demote(step, sender)
  if (!primary || primary === sender || sender.replicaOf === primary) return
  if (sender.replicaOf) removeReplica(sender.replicaOf, sender)
  addReplica(primary, sender)
  sender.replicaOf = primary
  step.later('saveConfig')
  step.slotMapChanged()
  step.event({ kind: 'role-changed', nodeId: sender.id, replicaOf: primary.id })
}

/**
 * After a failover, a shard's slots go to its new primary with that one's claim. A claim doesn't count for a slot that we are importing,
 * which would be left without an owner, and the cluster down (cluster_legacy.c, clusterMoveNodeSlots).
 */
function passOnImportedSlots(step: Step, former: ClusterNode, primary: ClusterNode): void {
  const { importingFrom, slotOwners } = step.state
  if ((primary.replicaOf ?? primary.promotedFrom) !== former) return
  for (const slot of importingFrom.keys()) {
    if (slotOwners[slot] !== former) continue
    becomePrimary(step, primary)
    moveSlot(step, primary, slot)
  }
}

function demote(step: Step, sender: ClusterNode): void {
  releaseAllSlots(step, sender)
  sender.flags = (sender.flags & ~(FLAG_PRIMARY | FLAG_MIGRATE_TO)) | FLAG_REPLICA
  step.later('saveConfig', 'updateState')
}
