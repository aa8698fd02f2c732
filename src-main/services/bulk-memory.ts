import type { BulkMemoryAnswers } from '../contract/bulk.ts'
import { memoryOfPrimaries } from '../keys/bulk/evictions.ts'
import type { CallTable } from './call-table.ts'
import type { ServiceContext } from './service-context.ts'

export function bulkMemoryCalls({ connections }: ServiceContext): CallTable<keyof BulkMemoryAnswers> {
  return {
    'bulk.memory': ({ connectionId, keyspace }) => memoryOfPrimaries(connections.get(connectionId).reachOf(keyspace)),
  }
}
