import type { DrillAnswers } from '../contract/drills.ts'
import type { CallTable } from './call-table.ts'

export function drillCalls(): CallTable<keyof DrillAnswers> {
  return {} as CallTable<keyof DrillAnswers>
}
