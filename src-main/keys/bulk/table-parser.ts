import Papa from 'papaparse'
import { asciiLower, asciiTrim } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { bytesFromText, textFromBytes } from '../../shared/text.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import { fileMessages } from '../messages/file.ts'
import { CSV_COLUMNS, CSV_LEFT_OUT, CSV_NOTES, type FileItem, FLAWS, type ItemParser } from './file-item.ts'
import { jsonIn } from './lines-parser.ts'
import type { Value } from './piece.ts'
import { valueOfJson } from './piece-json.ts'
import { type Column, columnsOf, type Header, headerIn } from './table-header.ts'
import { BulkRefusal, KeyTrouble } from './trouble.ts'

const TOTALS = /^((grand )?total|sum|合计|总计):?$/i
/** From here on, a TTL is more likely a Unix time, or a number that stands for "never". */
const DECADES_S = 20 * 365 * 86_400
const DATE = /^(19|2[01])\d\d(0[1-9]|1[0-2])(0[1-9]|[12]\d|3[01])$/
const MAX_ROW_CHARS = 2 * 1024 * 1024
/** A quote counts only at the very start of a cell, so a separator or line end after this one has ended the cell. */
const SPLIT_IN_QUOTES = /^ +"([^"]|"")*$/
const LINE_END = /\r\n|\r|\n/g

/** Reads a table with the columns key and value, and type and ttl if it has them. */
export class TableParser implements ItemParser {
  readonly #header: Header
  /** People who type `key, value` don't mean the space. */
  readonly #isPadded: boolean
  #linesToSkip: number
  #rest = ''
  #line: number

  /** @param head the first lines of the file @throws BulkRefusal */
  constructor(head: string) {
    this.#header = headerIn(head)
    this.#isPadded = this.#header.cells.slice(1).every((cell) => cell.startsWith(' '))
    this.#linesToSkip = this.#header.line
    this.#line = this.#header.line + 1
  }

  push(more: string, isLast: boolean): FileItem[] {
    let text = this.#rest + more
    const head = this.#linesToSkip > 0 ? [{ columns: columnsOf(this.#header) }, ...this.#itemsAbove()] : []
    for (; this.#linesToSkip > 0; this.#linesToSkip--) text = text.replace(/^[^\r\n]*(\r\n|\r|\n)?/, '')
    const rows = this.#rowsOf(text)
    // The last row may go on in the next text.
    this.#rest = isLast ? '' : (rows.pop()?.raw ?? '')
    const items = rows.flatMap(({ cells, raw, isBroken }, index): FileItem[] => {
      const line = this.#line
      this.#line += raw.match(LINE_END)?.length ?? 0
      // An export ends every row with a line end.
      const isUnended = isLast && index === rows.length - 1 && /[^\r\n]$/.test(raw)
      if (
        isUnended &&
        this.#header.cells.join() === CSV_COLUMNS.join() &&
        (isBroken || cells.length < CSV_COLUMNS.length)
      )
        return [{ line, bad: fileMessages.rowCut }, { flaw: FLAWS.cut }]
      if (isUnended && !isBroken && cells.length < this.#header.cells.length && asciiTrim(raw) !== '')
        return [{ line, bad: fileMessages.rowMayBeCut }]
      return isBroken
        ? [
            {
              line,
              bad: fileMessages.quotesUnmatched(this.#line - Number(/[\r\n]$/.test(raw))),
            },
          ]
        : this.#itemsOf(cells, line, raw)
    })
    if (this.#rest.length > MAX_ROW_CHARS) throw new BulkRefusal(fileMessages.rowTooLong(this.#line))
    return [...head, ...items]
  }

  /** A title fills one cell. A line with more may be a key, as in a table that was sorted together with its header. */
  #itemsAbove(): FileItem[] {
    const { above, columns } = this.#header
    return above.flatMap((cells, index): FileItem[] => {
      const isRow =
        cells.filter((cell) => asciiTrim(cell) !== '').length > 1 &&
        cells.length > Math.max(columns.get('key')!, columns.get('value')!)
      return isRow
        ? [
            {
              line: index + 1,
              bad: fileMessages.aboveHeader,
            },
          ]
        : []
    })
  }

  #rowsOf(text: string): { cells: string[]; raw: string; isBroken: boolean }[] {
    const { delimiter, newline } = this.#header
    const rows: { cells: string[]; raw: string; isBroken: boolean }[] = []
    // The parser would drop a byte-order mark at the start, and count from behind it.
    const marked = `\ufeff${text}`
    let start = 0
    const step = ({ data: cells, errors, meta: { cursor } }: Papa.ParseStepResult<string[]>): void => {
      const raw = text.slice(start, cursor)
      start = cursor
      // Rows are cut at LF, since a file may mix its line ends. A CR before it stays in the last cell, unless that has quotes.
      if (raw.endsWith('\r\n') && !raw.endsWith('\r"\r\n')) cells.push(cells.pop()!.replace(/\r$/, ''))
      rows.push({ cells, raw, isBroken: errors.length > 0 })
    }
    Papa.parse<string[]>(marked, { delimiter, newline, fastMode: false, step })
    return rows
  }

  #itemsOf(row: readonly string[], line: number, raw: string): FileItem[] {
    const { columns, cells: names, isExport, delimiter } = this.#header
    const cells = this.#isPadded ? row.map((cell, index) => (index === 0 ? cell : cell.replace(/^ /, ''))) : row
    const cell = (column: Column): string => cells[columns.get(column) ?? -1] ?? ''
    if (cells.every((each) => asciiTrim(each) === '')) return []
    // Exports that were joined repeat their header. In another table, the row may be a key.
    if (row.length === names.length && row.every((each, index) => each.replace(/^\ufeff/, '') === names[index]))
      return isExport ? [] : [{ line, repeatsHeader: true }]
    if (cell('note') === CSV_NOTES.incomplete || (cell('key') === '' && cells.includes(CSV_NOTES.incomplete)))
      return [{ flaw: FLAWS.incomplete }]
    const key = cell('key') === '' ? undefined : this.#bytesOf(cell('key'))
    try {
      if (key === undefined) throw new KeyTrouble(fileMessages.noKey)
      if (row.some((each) => SPLIT_IN_QUOTES.test(each) && raw.includes(delimiter + each)))
        throw new KeyTrouble(fileMessages.spaceBeforeQuote)
      if (cells.slice(names.length).some((each) => each !== '')) throw new KeyTrouble(fileMessages.tooManyCells)
      if (cells.length <= columns.get('value')!) throw new KeyTrouble(fileMessages.noValue)
      if (this.#isLeftOut(cells, cell)) throw new KeyTrouble(fileMessages.valueLeftOut)
      if (cell('value') === '' && TOTALS.test(cell('key'))) throw new KeyTrouble(fileMessages.totals)
      const type = asciiTrim(textFromBytes(bytesFromExact(cell('type')))) || 'string'
      const value = this.#valueOf(asciiLower(type), cell('value'))
      const hasQuotes = !isExport && (isQuoted(cell('key')) || (value.form === 'string' && isQuoted(cell('value'))))
      return [
        {
          line,
          piece: {
            key,
            type,
            value,
            expiresAtMs: expiryOf(asciiTrim(cell('ttl')), this.#header),
            part: 1,
            hasMore: false,
          },
          hasQuotes,
        },
      ]
    } catch (error) {
      if (!(error instanceof KeyTrouble)) throw error
      return [{ line, key, bad: error.text }]
    }
  }

  /** Earlier exports left the cell empty, and had only the note. An export writes an empty string as `""`. */
  #isLeftOut(cells: readonly string[], cell: (column: Column) => string): boolean {
    const { isExport, columns } = this.#header
    if (cell('value') === CSV_LEFT_OUT || cell('note') === CSV_NOTES.tooLarge) return true
    return cell('value') === '' && (cells.includes(CSV_NOTES.tooLarge) || (isExport && !columns.has('note')))
  }

  #valueOf(type: string, text: string): Value {
    if (type === 'string') return { form: 'string', bytes: this.#bytesOf(text) }
    return valueOfJson(type, jsonIn(textFromBytes(bytesFromExact(text)), fileMessages.valueNotJson), true)
  }

  /** Only an export has the quotes of redis-cli. In other tables, quotes in a cell belong to its text. */
  #bytesOf(text: string): Bytes {
    return this.#header.isExport ? bytesFromExact(text) : bytesFromText(text)
  }
}

function isQuoted(text: string): boolean {
  return /^["']/.test(text) && bytesFromExact(text) !== bytesFromText(text)
}

function expiryOf(ttl: string, { isExport, namesSeconds }: Header): number | undefined {
  if (ttl === '' || ttl === '-1') return undefined
  if (!/^0*[1-9]\d{0,11}([.,]0{1,2})?$/.test(ttl)) throw new KeyTrouble(fileMessages.badTtl)
  const ttlS = parseInt(ttl, 10)
  if (!isExport && ttlS >= DECADES_S) throw new KeyTrouble(fileMessages.ttlIsTimestamp)
  if (!namesSeconds && DATE.test(String(ttlS))) throw new KeyTrouble(fileMessages.expiryIsDate)
  return Date.now() + ttlS * 1000
}
