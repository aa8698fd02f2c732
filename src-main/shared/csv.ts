import type { Bytes } from './bytes.ts'
import { bytesFromText } from './text.ts'
import { bytesFromExact, exactText, inQuotes } from './quoting/exact-text.ts'

/** A number, a text, what a server sent, or nothing. */
export type Cell = number | string | { readonly bytes: Bytes } | undefined

/** Without it, Excel reads the file in the code page of the system. */
export const BYTE_ORDER_MARK = '\ufeff'

/** A spreadsheet may take a text that begins otherwise for a formula or a number. */
const BEGINS_AS_TEXT = /^[\p{L}_{[]/u
/** Words that a spreadsheet converts, in English and in the languages in which it is most often set up. */
const TRUTH_VALUE =
  /^(true|false|wahr|falsch|vrai|faux|verdadero|verdadeiro|falso|vero|waar|onwaar|истина|ложь|真|假)$/iu
const DATE =
  /^((jan|feb|mar|mär|apr|ma[yi]|jun|jul|aug|sep|o[ck]t|nov|de[cz])\p{L}*[ ,./-]*\d|(mon|tue|wed|thu|fri|sat|sun)\p{L}*[ ,.]+(\p{L}+[ ,./-]*)?\d|([ap]m|上午|下午|午前|午後|令和|平成|[一二三四五六七八九十]+月)[ ./-]*\d)/iu
const MONEY = /^(\p{L}{0,3}\p{Sc}|[A-Z]{3}|kr\.?|zł|R[ps]?\.?) *[-+(]?\d[\d ,.']*[-)]?$/u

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

/** The cell for a name as `exactText` has written it. */
export function exactCell(text: string | undefined): Cell {
  return text === undefined ? undefined : { bytes: bytesFromExact(text) }
}

function field(cell: Cell): string {
  if (cell === undefined) return ''
  if (typeof cell === 'number') return Number.isFinite(cell) ? String(cell) : ''
  const text = cellText(typeof cell === 'string' ? bytesFromText(cell) : cell.bytes)
  return /[", ]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

function cellText(bytes: Bytes): string {
  const text = exactText(bytes)
  // Where semicolons separate cells, as in much of Europe, a formula could begin after one.
  const staysText =
    BEGINS_AS_TEXT.test(text) &&
    !text.includes(';') &&
    ![TRUTH_VALUE, DATE, MONEY].some((converted) => converted.test(text))
  return staysText ? text : inQuotes(bytes).replaceAll(';', '\\x3b')
}
