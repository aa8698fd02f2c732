import type { BulkAnswers } from '../contract/bulk.ts'
import type { CallTable } from './call-table.ts'
import type { Grounds } from './grounds.ts'

export function bulkCalls(_grounds: Grounds): CallTable<keyof BulkAnswers> {
  return {}
}
