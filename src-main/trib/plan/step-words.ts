import { formatAddress } from '../../shared/address.ts'
import { plural } from '../../shared/plural.ts'
import { countSlots } from '../../shared/slots.ts'
import type { OperationPlan } from './operation-plan.ts'
import type { Step } from './step.ts'

/** The steps of a plan in words, with the addresses that its nodes had. */
export function wordsOfPlan({ nodes, steps }: Pick<OperationPlan, 'nodes' | 'steps'>): string[] {
  const names = new Map(nodes.map((node) => [node.nodeId, formatAddress(node)]))
  return steps.map((step) => stepWords(step, (nodeId) => names.get(nodeId) ?? nodeId))
}

/**
 * Describes a step in a few plain words.
 * @param nameOf the name to show for a node id
 */
export function stepWords(step: Step, nameOf: (nodeId: string) => string): string {
  switch (step.do) {
    case 'move-slots':
      return `move ${plural(countSlots(step.ranges), 'slot')} from ${nameOf(step.sourceId)} to ${nameOf(step.targetId)}`
    case 'gather-keys':
      return `bring the keys of slot ${step.slot} from ${nameOf(step.sourceId)} to ${nameOf(step.targetId)}`
    case 'settle-key':
      return `keep the value that ${nameOf(step.keeps === 'owner' ? step.ownerId : step.holderId)} has of a key`
    case 'add-slots':
      return `give ${plural(countSlots(step.ranges), 'slot')} to ${nameOf(step.nodeId)}`
    case 'set-owner':
      return `make ${nameOf(step.nodeId)} the owner of ${plural(countSlots(step.ranges), 'slot')}`
    case 'tell-owner':
      return `tell ${nameOf(step.nodeId)} that ${nameOf(step.ownerId)} owns ${plural(countSlots(step.ranges), 'slot')}`
    case 'open-slot':
      return `open slot ${step.slot} at ${nameOf(step.nodeId)} (${step.state})`
    case 'close-slot':
      return `close slot ${step.slot} at ${nameOf(step.nodeId)}`
    case 'set-epoch':
      return `give ${step.epochs.length} nodes their first configEpoch`
    case 'fresh-nodes':
      return `check that ${step.nodeIds.length} nodes are empty`
    case 'meet':
      return `introduce ${(step.newcomerIds ?? step.nodeIds).map(nameOf).join(', ')}`
    case 'joined':
      return `wait until ${step.nodeIds.length} nodes know each other`
    case 'agreed':
      return `wait until ${step.nodes.length} nodes agree`
    case 'replicate':
      return `make ${nameOf(step.nodeId)} a replica of ${nameOf(step.primaryId)}`
    case 'forget':
      return `make all nodes forget ${nameOf(step.nodeId)}`
    case 'reset':
      return `reset ${nameOf(step.nodeId)}`
    case 'shutdown':
      return `shut ${nameOf(step.nodeId)} down`
    case 'copy-functions':
      return `copy functions from ${nameOf(step.sourceId)} to ${nameOf(step.targetId)}`
    case 'node-timeout':
      return `set the node timeout of ${step.previous.length} nodes to ${step.timeoutMs} ms`
    case 'import-keys':
      return `import the keys of ${formatAddress(step)}`
    case 'import-live':
      return `import the keys of ${formatAddress(step.source)}`
    case 'restore-keys':
      return `restore the keys in ${step.folder}`
    case 'failover':
      return `fail over from ${nameOf(step.primaryId)} to ${nameOf(step.nodeId)}${step.mode === 'plain' ? '' : ` (${step.mode})`}`
    case 'restart':
      return `restart ${nameOf(step.nodeId)}`
  }
}
