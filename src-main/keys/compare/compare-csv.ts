import { BYTE_ORDER_MARK, csvLine, exactCell } from '../../shared/csv.ts'
import { english } from '../../shared/message.ts'
import type { Difference } from './compare-data.ts'

export const DIFFERENCES_HEADER = BYTE_ORDER_MARK + csvLine(['difference', 'of', 'database', 'name', 'detail'])

export function differenceLine({ kind, of, db, name, detail }: Difference): string {
  return csvLine([kind, of, db, of === 'database' ? undefined : exactCell(name), english(detail)])
}
