import type { GossipAnswers } from '../contract/gossip.ts'
import type { CallTable } from './call-table.ts'
import type { Connections } from './connections.ts'
import type { Sandboxes } from './sandbox.ts'

/** What each page watches on a cluster bus. */
export class GossipWatches {
  constructor(_connections: Connections, _sandboxes: Sandboxes) {}

  closeOf(_sessionId: string): void {}
}

export function gossipCalls(_watches: GossipWatches): CallTable<keyof GossipAnswers> {
  return {}
}
