import { asciiTrim } from '../shared/ascii.ts'
import { textFromRawBytes } from '../shared/text.ts'
import { keyFromTyped } from '../shared/quoting/typed-key.ts'
import { UnreadableText } from '../shared/user-text.ts'
import { labMessages } from './messages.ts'

/* Reads lists of keys in the formats people have: one key per line, or a table saved by a spreadsheet. */

type Row = readonly string[]

interface Table {
  readonly rows: readonly Row[]
  readonly separator: string
  readonly isQuoted: boolean
}

const KEY_HEADER = /^(redis[ _-]?)?keys?([ _-]?names?)?$|^键(名称?)?$/i
const TYPE = /^(string|hash|list|set|zset|stream|none)$/i
const NUMBER = /^[-+]?[\d.,]+(e[-+]?\d+)?$/i
const SEPARATORS = ['\t', ';', ',']
/** How many rows of titles and notes may come before the header. */
const MAX_ROWS_ABOVE = 10
const LINE_END = /\r\n|\r|\n/
/** A first line in which spreadsheets name their separator. */
const SEPARATOR_LINE = /^sep=.(\r\n|\r|\n)/i

/**
 * The keys in a list, as text. In a table they are the column called "key", or all cells if they all look like keys.
 * @throws UnreadableText when it is unclear which column has the keys
 */
export function keysOfList(text: string): string[] {
  const list = text.replace(SEPARATOR_LINE, '')
  const tables = SEPARATORS.filter((separator) => list.includes(separator)).map((separator) => tableOf(list, separator))
  for (const { rows } of tables) {
    const keys = keysUnderHeader(rows)
    if (keys !== undefined) return keys
  }
  const table = tables.find(isTableWithoutHeader)
  return table === undefined ? keysOfLines(list.split(LINE_END)) : keysOfCells(table.rows.flat())
}

/** Not with papaparse, which doesn't tell whether a cell was quoted. */
function tableOf(text: string, separator: string): Table {
  const cell = new RegExp(`("[^"]*(?:""[^"]*)*"|[^${separator}\\r\\n]*)(${separator}|\\r\\n|\\r|\\n|$)`, 'y')
  const rows: string[][] = []
  let row: string[] = []
  let isQuoted = true
  for (;;) {
    const [, found = '', end] = cell.exec(text)!
    const isCellQuoted = found.startsWith('"') && found.endsWith('"') && found.length > 1
    isQuoted &&= isCellQuoted || found === ''
    row.push(isCellQuoted ? found.slice(1, -1).replaceAll('""', '"') : asciiTrim(found))
    if (end === separator) continue
    if (row.some((one) => one !== '')) rows.push(row)
    if (end === '') return { rows, separator, isQuoted }
    row = []
  }
}

/** The cells below a header "key"; undefined if there is none. Rows above the header must have fewer cells or begin with `#`. */
function keysUnderHeader(rows: readonly Row[]): string[] | undefined {
  const at = rows.slice(0, MAX_ROWS_ABOVE).findIndex((row) => row.length > 1 && row.some(isKeyHeader))
  if (at === -1) return undefined
  const header = rows[at]!
  if (rows.slice(0, at).some((row) => filled(row) >= filled(header) && !row[0]!.startsWith('#'))) return undefined
  const column = header.findIndex(isKeyHeader)
  return rows
    .slice(at + 1)
    .map((row) => row[column] ?? '')
    .filter((key) => key !== '')
}

function isKeyHeader(text: string): boolean {
  return KEY_HEADER.test(asciiTrim(text.normalize('NFKC')))
}

function filled(row: Row): number {
  return row.filter((cell) => cell !== '').length
}

/** Keys may contain commas and semicolons. These separate columns only if all cells are quoted, all look alike, or a column has types. */
function isTableWithoutHeader({ rows, separator, isQuoted }: Table): boolean {
  const width = rows[0]?.length ?? 0
  return (
    width > 1 &&
    rows.every((row) => row.length === width) &&
    (isQuoted || separator === '\t' || rows.every(areAlike) || rows[0]!.some((_, column) => hasTypes(rows, column)))
  )
}

/** Whether cells differ only in their numbers: `user:1` and `user:2` are alike, `geo:12.5` and `45.1` are not. */
function areAlike(row: Row): boolean {
  const shapes = new Set(row.filter((cell) => cell !== '').map((cell) => cell.replace(/\d+/g, '0')))
  return shapes.size === 1
}

/** Whether a column holds Redis types. Ignores the first row, which may be a header. */
function hasTypes(rows: readonly Row[], column: number): boolean {
  return rows.length > 1 && rows.slice(1).every((row) => TYPE.test(row[column]!))
}

/** Rejects a table with types, sizes or TTLs in it: it is unclear which cells are keys. */
function keysOfCells(cells: Row): string[] {
  const keys = cells.filter((cell) => cell !== '')
  if (keys.some((key) => TYPE.test(key) || NUMBER.test(key))) throw new UnreadableText(labMessages.noKeyColumn)
  return keys
}

/** One key per line. Quotes work as in the terminal, and spaces are part of the key. */
function keysOfLines(lines: readonly string[]): string[] {
  const texts = lines.map((line) => textFromRawBytes(keyFromTyped(line)))
  return texts.slice(firstKeyAt(texts)).filter((key) => !isBlank(key))
}

/** The index of the first key. Skips a header, or a title: a first line with spaces, then an empty line, then keys without spaces. */
function firstKeyAt(lines: readonly string[]): number {
  const header = lines
    .slice(0, MAX_ROWS_ABOVE)
    .findIndex(
      (line, at) => isKeyHeader(line) && (at === 0 || isBlank(lines[at - 1]!) || lines[at - 1]!.startsWith('#')),
    )
  if (header !== -1 && lines.slice(header + 1).some((line) => !isBlank(line))) return header + 1
  const [title = '', gap = 'none', ...keys] = lines
  const isTitle =
    asciiTrim(title).includes(' ') &&
    isBlank(gap) &&
    keys.some((key) => !isBlank(key)) &&
    !keys.some((key) => asciiTrim(key).includes(' '))
  return isTitle ? 2 : 0
}

function isBlank(text: string): boolean {
  return asciiTrim(text) === ''
}
