import type { BusMember } from '../engine/bus/bus-report.ts'
import { GOSSIP_ENTRY_SIZE_BYTES, HEADER_SIZE_BYTES } from '../engine/bus/layout.ts'
import type { Prediction } from './gossip-data.ts'

/** As in engine/cluster/gossip-choice.ts. */
const MIN_ENTRIES = 3
const MAX_ENTRIES = 50

/**
 * The heartbeats of a calm cluster. Each node pings one node a second, and every node that it hasn't heard of for half the node timeout; each
 * ping gets a pong. Real traffic stays below this on average, because gossip about a recent pong saves the receiver a ping of its own.
 */
export function predictHeartbeats(
  nodes: number,
  { knownNodes, nodeTimeoutMs }: Pick<BusMember, 'knownNodes' | 'nodeTimeoutMs'>,
): Prediction {
  // Nodes that are down send nothing, but the others still gossip about them.
  const entries = Math.min(Math.max(MIN_ENTRIES, Math.floor(knownNodes / 10)), MAX_ENTRIES, knownNodes - 2)
  const packetBytes = HEADER_SIZE_BYTES + entries * GOSSIP_ENTRY_SIZE_BYTES
  const pingsPerS = 1 + (nodes - 1) / (nodeTimeoutMs / 2000)
  const leastBytesPerS = nodes * 2 * packetBytes
  return {
    nodes,
    nodeTimeoutMs,
    entries,
    headerBytes: HEADER_SIZE_BYTES,
    entryBytes: GOSSIP_ENTRY_SIZE_BYTES,
    packetBytes,
    pingsPerS,
    bytesPerS: pingsPerS * leastBytesPerS,
    leastBytesPerS,
  }
}
