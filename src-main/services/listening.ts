import type { ListeningAnswers } from '../contract/listening.ts'
import type { CallTable } from './call-table.ts'
import type { Grounds } from './grounds.ts'

export function listeningCalls(_grounds: Grounds): CallTable<keyof ListeningAnswers> {
  return {}
}
