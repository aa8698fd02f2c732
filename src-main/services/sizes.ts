import type { SizeAnswers } from '../contract/sizes.ts'
import type { CallTable } from './call-table.ts'
import type { Grounds } from './grounds.ts'

export function sizeCalls(_grounds: Grounds): CallTable<keyof SizeAnswers> {
  return {}
}
