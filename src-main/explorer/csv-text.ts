import type { Bytes } from '../engine/bytes.ts'
import { bytesFromText } from '../engine/text.ts'
import { exactText, inQuotes } from './exact-text.ts'

/** A number, a text, what a server sent, or nothing. */
export type Cell = number | string | { readonly bytes: Bytes } | undefined

/** Without it, Excel reads the file in the code page of the system. */
export const BYTE_ORDER_MARK = '\ufeff'

/** A spreadsheet takes all other texts for a formula, a number, a date or a truth value, or may do so. */
const STAYS_TEXT = /^(?!(?:true|false)$|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[ ./-]*\d)[\p{L}_{[][^;]*$/iu

/** A whole CSV file that spreadsheets open as it is meant. */
export function csvText(rows: readonly (readonly Cell[])[]): string {
  return BYTE_ORDER_MARK + rows.map(csvLine).join('')
}

/**
 * One line of CSV (RFC 4180). A text that a spreadsheet would compute or convert gets the quotes of redis-cli around it,
 * so `=1+1` shows as `"=1+1"` and `007` as `"007"`. `bytesFromExact` reads each cell back.
 */
export function csvLine(cells: readonly Cell[]): string {
  return `${cells.map(field).join(',')}\r\n`
}

function field(cell: Cell): string {
  if (cell === undefined) return ''
  if (typeof cell === 'number') return String(cell)
  const text = cellText(typeof cell === 'string' ? bytesFromText(cell) : cell.bytes)
  return /[", ]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

function cellText(bytes: Bytes): string {
  const text = exactText(bytes)
  // Where semicolons separate cells, as in much of Europe, a formula could begin after one.
  return STAYS_TEXT.test(text) ? text : inQuotes(bytes).replaceAll(';', '\\x3b')
}
