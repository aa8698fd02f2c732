import type { Client } from '../client/client.ts'
import { estimatedBytes } from '../keyspace/database-memory.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import type { Clock } from '../ports/clock.ts'

/** An estimate for a node without keys or clients: its tables of commands and settings, and its share of what nodes have in common. */
const STARTUP_BYTES = 1024 * 1024
/** With maxmemory, every command needs the total. The sum over all clients is at most this old. */
const CLIENTS_FRESH_MS = 5

/** What is measured of a node. */
export interface MeasuredNode {
  readonly clock: Clock
  readonly databases: readonly Keyspace[]
  readonly clients: Iterable<Client>
  readonly replication: { readonly backlogState: { readonly memoryBytes: number; readonly sizeBytes: number } }
  readonly scripting: { readonly scripts: { readonly size: { readonly bodyBytes: number } } }
}

/** What one node uses, by purpose. */
export interface MemoryParts {
  readonly startupBytes: number
  readonly datasetBytes: number
  readonly clientBytes: number
  readonly replicaBytes: number
  readonly backlogBytes: number
  readonly scriptBytes: number
}

/**
 * How much memory this node uses, for `maxmemory` and INFO. Nodes of one process share a heap, and V8 doesn't say which node owns what. So
 * this is a sum of estimates: keys by their sizes (MemoryAccount), buffers by their lengths.
 */
export class UsedMemory {
  private readonly node: MeasuredNode
  private clientBytes = 0
  private clientsSummedAtMs = -Infinity
  private peakBytes = 0

  constructor(node: MeasuredNode) {
    this.node = node
  }

  get bytes(): number {
    const { node } = this
    let total =
      STARTUP_BYTES +
      node.replication.backlogState.memoryBytes +
      this.recentClientBytes() +
      node.scripting.scripts.size.bodyBytes
    for (const database of node.databases) total += estimatedBytes(database)
    this.peakBytes = Math.max(this.peakBytes, total)
    return total
  }

  /** The highest value that was measured. */
  get peak(): number {
    return Math.max(this.peakBytes, this.bytes)
  }

  forgetPeak(): void {
    this.peakBytes = 0
  }

  parts(): MemoryParts {
    const { node } = this
    this.clientsSummedAtMs = -Infinity
    const backlog = node.replication.backlogState
    // The backlog and all replicas share one buffer. Whatever exceeds the backlog's size is kept for slow replicas (getMemoryOverheadData).
    const backlogBytes = Math.min(backlog.memoryBytes, backlog.sizeBytes)
    return {
      startupBytes: STARTUP_BYTES,
      datasetBytes: node.databases.reduce((sum, database) => sum + estimatedBytes(database), 0),
      clientBytes: this.recentClientBytes(),
      replicaBytes: backlog.memoryBytes - backlogBytes,
      backlogBytes,
      scriptBytes: node.scripting.scripts.size.bodyBytes,
    }
  }

  private recentClientBytes(): number {
    const nowMs = this.node.clock.monotonicMs()
    if (nowMs - this.clientsSummedAtMs < CLIENTS_FRESH_MS) return this.clientBytes
    this.clientsSummedAtMs = nowMs
    this.clientBytes = 0
    for (const client of this.node.clients)
      this.clientBytes += client.outputBufferBytes + client.decoder.pendingBytes + client.decoder.argumentBytes
    return this.clientBytes
  }
}
