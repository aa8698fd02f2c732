import type { MemoryFigures } from '../diagnostics/memory-figures.ts'
import { EXPIRY_BYTES, KEY_ENTRY_BYTES } from '../keyspace/footprint.ts'
import type { NodeServices } from '../node-services.ts'
import type { MemoryParts } from './used-memory.ts'

/** Everything that INFO, MEMORY STATS and MEMORY DOCTOR report about memory (getMemoryOverheadData). */
export interface MemoryOverview {
  /** What this node uses (estimated), and the most it has used. */
  readonly usedBytes: number
  readonly peakBytes: number
  readonly parts: MemoryParts
  readonly keyCount: number
  /** The tables for keys and expiries of each database that has keys. */
  readonly tables: readonly { readonly dbIndex: number; readonly mainBytes: number; readonly expiresBytes: number }[]
  /** Everything except values: what a node takes at its start, buffers, tables. */
  readonly overheadBytes: number
  /** Memory of the whole process in which this node runs. */
  readonly process: MemoryFigures
}

export function memoryOverview(node: NodeServices): MemoryOverview {
  const usedBytes = node.usedMemory.bytes
  const parts = node.usedMemory.parts()
  const tables = node.databases.flatMap((database, dbIndex) => {
    if (database.size === 0) return []
    return [
      { dbIndex, mainBytes: database.size * KEY_ENTRY_BYTES, expiresBytes: database.expiries.count * EXPIRY_BYTES },
    ]
  })
  const tableBytes = tables.reduce((sum, { mainBytes, expiresBytes }) => sum + mainBytes + expiresBytes, 0)
  const overheadBytes =
    parts.startupBytes + parts.clientBytes + parts.replicaBytes + parts.backlogBytes + parts.scriptBytes + tableBytes
  return {
    usedBytes,
    peakBytes: node.usedMemory.peak,
    parts,
    tables,
    keyCount: node.databases.reduce((sum, database) => sum + database.size, 0),
    overheadBytes: Math.min(overheadBytes, usedBytes),
    process: node.memory(),
  }
}
