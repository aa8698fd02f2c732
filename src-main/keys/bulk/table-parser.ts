import Papa from 'papaparse'
import { asciiLower, asciiTrim } from '../../engine/ascii.ts'
import type { Bytes } from '../../engine/bytes.ts'
import { bytesFromText, textFromBytes } from '../../engine/text.ts'
import { bytesFromExact } from '../../explorer/exact-text.ts'
import { CSV_COLUMNS, CSV_NOTES } from './export-keys.ts'
import { type FileItem, FLAWS, type ItemParser } from './file-item.ts'
import { jsonIn } from './lines-parser.ts'
import type { Value } from './piece.ts'
import { valueOfJson } from './piece-json.ts'
import { BulkRefusal, KeyTrouble } from './trouble.ts'

type Column = 'key' | 'value' | 'type' | 'ttl' | 'note'

interface Header {
  readonly line: number
  readonly delimiter: string
  readonly newline: '\n' | '\r'
  readonly cells: readonly string[]
  readonly columns: ReadonlyMap<Column, number>
}

const NAMES: readonly (readonly [Column, RegExp])[] = [
  ['key', /^(redis[ _-]?)?keys?([ _-]?names?)?$|^键(名称?)?$/], ['value', /^values?$|^值$/], ['type', /^type$|^类型$/],
  ['ttl', /^(ttl|expiry|expires?)([ _-]?\(?(s|secs?|seconds)\)?)?$|^过期时间$/], ['note', /^note$/],
]
const TOTALS = /^((grand )?total|sum|合计|总计):?$/i
const DELIMITERS = [',', ';', '\t', '|']
const MOST_LINES_ABOVE = 20
const MOST_ROW_CHARS = 2 * 1024 * 1024
const LINE_END = /\r\n|\r|\n/g

/** Reads a table with the columns key and value, and type and ttl if it has them. */
export class TableParser implements ItemParser {
  readonly #header: Header
  /** Whether Slotscope wrote it, which ends every row with a line end. */
  readonly #isExport: boolean
  /** People who type `key, value` don't mean the space. */
  readonly #isPadded: boolean
  #linesToSkip: number
  #rest = ''
  #line: number

  /** @param head the first lines of the file @throws BulkRefusal */
  constructor(head: string) {
    this.#header = headerIn(head)
    this.#isExport = this.#header.cells.join() === CSV_COLUMNS.join()
    this.#isPadded = this.#header.cells.slice(1).every((cell) => cell.startsWith(' '))
    this.#linesToSkip = this.#header.line
    this.#line = this.#header.line + 1
  }

  push(more: string, isLast: boolean): FileItem[] {
    let text = this.#rest + more
    for (; this.#linesToSkip > 0; this.#linesToSkip--) text = text.replace(/^[^\r\n]*(\r\n|\r|\n)?/, '')
    const rows = this.#rowsOf(text)
    // The last row may go on in the next text.
    this.#rest = isLast ? '' : (rows.pop()?.raw ?? '')
    const items = rows.flatMap(({ cells, raw, isBroken }, index): FileItem[] => {
      const line = this.#line
      this.#line += raw.match(LINE_END)?.length ?? 0
      if (this.#isExport && isLast && index === rows.length - 1 && /[^\r\n]$/.test(raw) && (isBroken || cells.length < CSV_COLUMNS.length)) return [{ line, bad: 'it is cut off' }, { flaw: FLAWS.cut }]
      return isBroken ? [{ line, bad: `its quotes do not match, so nothing was read up to line ${this.#line - Number(/[\r\n]$/.test(raw))}` }] : this.#itemsOf(cells, line)
    })
    if (this.#rest.length > MOST_ROW_CHARS) throw new BulkRefusal(`the row at line ${this.#line} is longer than 2 MB; a closing quote may be missing`)
    return items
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

  #itemsOf(row: readonly string[], line: number): FileItem[] {
    const { columns, cells: names } = this.#header
    const cells = this.#isPadded ? row.map((cell, index) => (index === 0 ? cell : cell.replace(/^ /, ''))) : row
    const cell = (column: Column): string => cells[columns.get(column) ?? -1] ?? ''
    if (cells.every((each) => asciiTrim(each) === '') || row.every((each, index) => each.replace(/^\ufeff/, '') === names[index]) && row.length === names.length) return []
    if (cell('note') === CSV_NOTES.incomplete) return [{ flaw: FLAWS.incomplete }]
    const key = cell('key') === '' ? undefined : bytesFromExact(cell('key'))
    try {
      if (key === undefined) throw new KeyTrouble('it has no key')
      if (cells.slice(names.length).some((each) => each !== '')) throw new KeyTrouble('it has more cells than the header (a value with the separator in it needs quotes)')
      if (cells.length <= columns.get('value')!) throw new KeyTrouble('it has no cell for the value')
      if (!this.#isExport && cell('value') === '' && TOTALS.test(cell('key'))) throw new KeyTrouble('it looks like a row of totals')
      if (cell('note') === CSV_NOTES.tooLarge) throw new KeyTrouble('the export left out its value, which was too large')
      const type = asciiTrim(textFromBytes(bytesFromExact(cell('type')))) || 'string'
      return [{ line, piece: { key, type, value: this.#valueOf(asciiLower(type), cell('value')), expiresAtMs: expiryOf(asciiTrim(cell('ttl'))), part: 1, hasMore: false } }]
    } catch (error) {
      if (!(error instanceof KeyTrouble)) throw error
      return [{ line, key, bad: error.message }]
    }
  }

  /** Only in a table with types are values read as an export writes them. Elsewhere quotes in a cell belong to the value. */
  #valueOf(type: string, text: string): Value {
    const bytes: Bytes = this.#header.columns.has('type') ? bytesFromExact(text) : bytesFromText(text)
    return type === 'string' ? { form: 'string', bytes } : valueOfJson(type, jsonIn(textFromBytes(bytes), 'only a string can have a value that is not JSON'), true)
  }
}

function expiryOf(ttl: string): number | undefined {
  if (ttl === '' || ttl === '-1') return undefined
  if (!/^0*[1-9]\d{0,11}([.,]0{1,2})?$/.test(ttl)) throw new KeyTrouble('its ttl is not a whole number of seconds above 0 (write it in plain digits, like 86400)')
  return Date.now() + parseInt(ttl, 10) * 1000
}

function columnOf(cell: string): Column | undefined {
  const name = asciiLower(asciiTrim(cell.normalize('NFKC'))).replace(/^"(.*)"$/, '$1')
  return NAMES.find(([, pattern]) => pattern.test(name))?.[0]
}

function headerIn(head: string): Header {
  const lines = head.split(/(?<=\n|\r(?!\n))/, MOST_LINES_ABOVE)
  for (const [index, text] of lines.entries()) {
    for (const delimiter of DELIMITERS) {
      const cells = Papa.parse<string[]>(text.replace(/[\r\n]+$/, ''), { delimiter }).data[0] ?? []
      const named = cells.flatMap((cell, at) => (columnOf(cell) === undefined ? [] : [[columnOf(cell)!, at] as const]))
      const columns = new Map(named)
      if (!columns.has('key') || !columns.has('value')) continue
      if (columns.size < named.length) throw new BulkRefusal(`two columns in line ${index + 1} have the same meaning; remove one of them`)
      return { line: index + 1, delimiter, newline: text.endsWith('\r') ? '\r' : '\n', cells, columns }
    }
  }
  throw new BulkRefusal('this file has no header with the columns "key" and "value"; add one as its first line')
}
