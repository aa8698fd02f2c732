import { SLOT_COUNT } from '../shared/key-slot.ts'
import type { ClusterNodeLine } from '../client/replies/nodes.ts'

/* A node that has left or never joined would keep the others from agreeing, so a sandbox's next start leaves it out. */

/** What one node says of the cluster: the lines of its CLUSTER NODES or its nodes.conf, with one of its own. */
export type NodeBeliefs = readonly ClusterNodeLine[]

export function myselfIn(beliefs: NodeBeliefs): ClusterNodeLine | undefined {
  return beliefs.find(({ flags }) => flags.has('myself'))
}

/**
 * The ids of the cluster's members: the nodes that serve its slots, and all whom these know. A node that was removed may still know the
 * others, and one that was replaced may still claim its slots.
 */
export function memberIds(all: readonly NodeBeliefs[]): ReadonlySet<string> {
  const claims = all.flatMap((beliefs) => {
    const myself = myselfIn(beliefs)
    return myself === undefined ? [] : [{ beliefs, myself }]
  })
  const isTaken = new Uint8Array(SLOT_COUNT)
  const serving = claims
    .sort((a, b) => Number(BigInt(b.myself.configEpoch) - BigInt(a.myself.configEpoch)))
    .filter(({ myself }) => {
      const free = myself.slotRanges.filter(([first, last]) => isTaken.subarray(first, last + 1).includes(0))
      for (const [first, last] of free) isTaken.fill(1, first, last + 1)
      return free.length > 0
    })
  return new Set(
    serving.flatMap(({ beliefs }) =>
      beliefs.filter(({ flags }) => !flags.has('handshake')).map(({ nodeId }) => nodeId),
    ),
  )
}
