import { defineMessages } from '../../shared/message.ts'
import { plural } from '../../shared/plural.ts'

export const verifyMessages = defineMessages('verify', {
  failed: (lack: string) => `[ERR] Verification failed: ${lack}`,
  slotUnverifiable: (slot: number, node: string) =>
    `The keys of slot ${slot} cannot be verified: ${node} does not answer.`,
  noCopyOnDisk: (reason: string) => `The first batch moves without a copy on disk: ${reason}`,
  slotsLeftOpen: (slots: string, node: string) =>
    `Slots ${slots} are still open at ${node}. slotscope trib fix closes them.`,
  stoppedAnswering: (node: string) => `${node} has stopped answering since its keys were counted.`,
  lastKeysUnreplicated: (node: string) =>
    `No replica of ${node} has its last keys yet. A failover now would lose them.`,
  overLimit: (node: string, size: string) => `${node} holds ${size} more than its maxmemory, and refuses writes.`,
  keysUnaccounted: (fewerCount: number, slotCount: number, slots: string) =>
    `${plural(fewerCount, 'key')} unaccounted for, in ${slotCount === 1 ? 'slot' : 'slots'} ${slots}.`,
  keysStranded: (strandedCount: number, nodes: string) =>
    `${plural(strandedCount, 'key')} left at ${nodes}, where no client can reach them. slotscope trib fix brings them to their owners.`,
  strayKeysGone: (count: number) => `${plural(count, 'key')} gone that lay at a node which did not serve their slot.`,
  keysAltered: (count: number, keys: string) => `${plural(count, 'key')} with another type or expiry: ${keys}.`,
  librariesGone: (names: string) => `Function libraries are gone: ${names}.`,
  missingFromSample: (keys: string) => `Missing from the sample: ${keys}.`,
  meanwhile: (expired: number, removals: number) =>
    `Meanwhile ${plural(expired, 'key')} expired, and clients sent ${plural(removals, 'deleting command')}.`,
  sampleAltered: (count: number, keys: string) =>
    `${count} keys of the sample have another type or expiry, and the servers' counters do not show that clients changed them: ${keys}.`,
  bringNodesBack: (text: string, operationId: string) => [
    `[ERR] ${text}`,
    `      Bring them back first, or go on without them: slotscope trib resume ${operationId} --accept-missing-keys`,
  ],
  evicted: (node: string, count: number) => `${node} has evicted ${plural(count, 'key')} meanwhile.`,
  keysUnreachable: (hiddenCount: number) =>
    `No client can reach ${plural(hiddenCount, 'key')} now. slotscope trib fix brings them to the nodes that serve their slots.`,
  bringKeysBack: (operationId: string) =>
    `      Bring them back first, or go on without them: slotscope trib resume ${operationId} --accept-missing-keys`,
  firstBatchSaved: (command: string) =>
    `      The keys of a first batch were saved before they moved. Once a node that can load them serves the slots: ${command}`,
  countsSaved: (path: string) => `      The counts of each slot are in ${path}`,
  evictedWhileReceiving: (node: string, count: number, received: string) => [
    `[ERR] Verification failed: ${node} has evicted at least ${plural(count, 'key')} while it received ${received}.`,
    '      Raise its maxmemory, or allow that with --allow-eviction.',
  ],
  streamErrors: (node: string) => `${node} could not load all that it was sent: see its log.`,
  flushed: (node: string) => `${node} was flushed meanwhile.`,
  restarted: (node: string) => `${node} was restarted meanwhile.`,
  tookOver: (node: string) => `${node} has taken over from its master meanwhile.`,
})
