import type { FigureAnswers } from '../contract/figures.ts'
import type { CallTable } from './call-table.ts'
import type { Grounds } from './grounds.ts'

export function figureCalls(_grounds: Grounds): CallTable<keyof FigureAnswers> {
  return {}
}
