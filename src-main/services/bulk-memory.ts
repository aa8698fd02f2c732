import type { BulkMemoryAnswers } from '../contract/bulk.ts'
import { memoryOfPrimaries } from '../keys/bulk/evictions.ts'
import type { CallTable } from './call-table.ts'
import type { Grounds } from './grounds.ts'

export function bulkMemoryCalls({ connections }: Grounds): CallTable<keyof BulkMemoryAnswers> {
  return {
    'bulk.memory': ({ connectionId, keyspace }) => memoryOfPrimaries(connections.get(connectionId).reachOf(keyspace)),
  }
}
