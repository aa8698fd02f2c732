import { BYTE_ORDER_MARK, csvLine, type Cell } from '../../shared/csv.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'

/** A cell as the page sends it: what came from a server is an exact text. */
export type PageCell = number | string | null | { readonly exact: string }

/** Some lines of a CSV file. */
export function csvPortion(rows: readonly (readonly PageCell[])[], isFirst: boolean): string {
  return (isFirst ? BYTE_ORDER_MARK : '') + rows.map((row) => csvLine(row.map(cellOf))).join('')
}

function cellOf(cell: PageCell): Cell {
  if (cell === null || cell === '') return undefined
  return typeof cell === 'object' ? { bytes: bytesFromExact(cell.exact) } : cell
}
