import type { KeyAnswers } from '../contract/keys.ts'
import type { CallTable } from './call-table.ts'
import type { Grounds } from './grounds.ts'

export function keyCalls(_grounds: Grounds): CallTable<keyof KeyAnswers> {
  return {}
}
