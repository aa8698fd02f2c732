import type { ValueAnswers } from '../contract/values.ts'
import type { CallTable } from './call-table.ts'
import type { Grounds } from './grounds.ts'

export function valueCalls(_grounds: Grounds): CallTable<keyof ValueAnswers> {
  return {}
}
