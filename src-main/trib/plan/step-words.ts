import { formatAddress } from '../../shared/address.ts'
import type { Message } from '../../shared/message.ts'
import { countSlots } from '../../shared/slots.ts'
import { stepMessages } from '../messages/step.ts'
import type { OperationPlan } from './operation-plan.ts'
import type { Step } from './step.ts'

/** The steps of a plan in words, with the addresses that its nodes had. */
export function wordsOfPlan({ nodes, steps }: Pick<OperationPlan, 'nodes' | 'steps'>): Message[] {
  const names = new Map(nodes.map((node) => [node.nodeId, formatAddress(node)]))
  return steps.map((step) => stepWords(step, (nodeId) => names.get(nodeId) ?? nodeId))
}

/**
 * Describes a step in a few plain words.
 * @param nameOf the name to show for a node id
 */
export function stepWords(step: Step, nameOf: (nodeId: string) => string): Message {
  switch (step.do) {
    case 'move-slots':
      return stepMessages.moveSlots(countSlots(step.ranges), nameOf(step.sourceId), nameOf(step.targetId))
    case 'gather-keys':
      return stepMessages.bringKeys(step.slot, nameOf(step.sourceId), nameOf(step.targetId))
    case 'settle-key':
      return stepMessages.keepValue(nameOf(step.keeps === 'owner' ? step.ownerId : step.holderId))
    case 'add-slots':
      return stepMessages.giveSlots(countSlots(step.ranges), nameOf(step.nodeId))
    case 'set-owner':
      return stepMessages.makeOwner(nameOf(step.nodeId), countSlots(step.ranges))
    case 'tell-owner':
      return stepMessages.tellOwner(nameOf(step.nodeId), nameOf(step.ownerId), countSlots(step.ranges))
    case 'open-slot':
      return stepMessages.openSlot(step.slot, nameOf(step.nodeId), step.state)
    case 'close-slot':
      return stepMessages.closeSlot(step.slot, nameOf(step.nodeId))
    case 'set-epoch':
      return stepMessages.setEpochs(step.epochs.length)
    case 'fresh-nodes':
      return stepMessages.checkEmpty(step.nodeIds.length)
    case 'meet':
      return stepMessages.meet((step.newcomerIds ?? step.nodeIds).map(nameOf).join(', '))
    case 'rejoin':
      return stepMessages.rejoin(step.nodeIds.map(nameOf).join(', '))
    case 'joined':
      return stepMessages.waitUntilMet(step.nodeIds.length)
    case 'agreed':
      return stepMessages.waitUntilAgreed(step.nodes.length)
    case 'synced':
      return stepMessages.waitUntilSynced
    case 'replicate':
      return stepMessages.replicate(nameOf(step.nodeId), nameOf(step.primaryId))
    case 'forget':
      return stepMessages.forget(nameOf(step.nodeId))
    case 'reset':
      return stepMessages.reset(nameOf(step.nodeId))
    case 'shutdown':
      return stepMessages.shutDown(nameOf(step.nodeId))
    case 'copy-functions':
      return stepMessages.copyFunctions(nameOf(step.sourceId), nameOf(step.targetId))
    case 'node-timeout':
      return stepMessages.setTimeout(step.previous.length, step.timeoutMs)
    case 'import-keys':
      return stepMessages.importKeys(formatAddress(step))
    case 'import-live':
      return stepMessages.importKeys(formatAddress(step.source))
    case 'import-cluster':
      return stepMessages.importKeys(formatAddress(step.nodes[0]!))
    case 'restore-keys':
      return stepMessages.restoreKeys(step.folder)
    case 'failover':
      return stepMessages.failOver(nameOf(step.primaryId), nameOf(step.nodeId), step.mode === 'plain', step.mode)
    case 'restart':
      return stepMessages.restart(nameOf(step.nodeId))
  }
}
