import { asciiTrimEnd } from '../../shared/ascii.ts'
import { cutToWidth, displayWidth } from '../display-width.ts'
import { greatest } from '../../shared/extremes.ts'

/** A table for a terminal. Every cell is a single line of text that is safe to print. */
export interface TextTable {
  readonly head: readonly string[]
  readonly rows: readonly (readonly string[])[]
  /** Columns that are aligned to the right although they have more than digits, such as units. */
  readonly figureColumns?: readonly number[]
}

/** Columns are not cut below this width. A table that is still too wide is printed as records, with one cell per line. */
const MIN_WIDTH = 8
const GAP = ' │ '
const NUMBER = /^-?\d+(\.\d+)?$/

/** The lines of a table: head, rule and rows. Cut to `columns` if given. */
export function tableLines({ head, rows, figureColumns = [] }: TextTable, columns?: number): string[] {
  const natural = head.map((name, at) =>
    Math.max(displayWidth(name), greatest(rows.map((row) => displayWidth(row[at] ?? '')))),
  )
  const widths = columns === undefined ? natural : fitted(natural, columns - (head.length - 1) * GAP.length)
  if (widths === undefined) return recordLines({ head, rows }, columns!)
  const right = head.map(
    (_, at) => figureColumns.includes(at) || (rows.length > 0 && rows.every((row) => NUMBER.test(row[at] ?? ''))),
  )
  const line = (cells: readonly string[]): string =>
    asciiTrimEnd(widths.map((width, at) => padded(cells[at] ?? '', width, right[at]!)).join(GAP))
  return [line(head), widths.map((width) => '─'.repeat(width)).join('─┼─'), ...rows.map(line)]
}

/** For a table that is too wide: prints each row as `column │ cell` lines, with a rule between rows. */
function recordLines({ head, rows }: TextTable, columns: number): string[] {
  const nameWidth = Math.min(greatest(head.map(displayWidth)), Math.floor(columns / 2))
  const cellWidth = Math.max(MIN_WIDTH, columns - nameWidth - GAP.length)
  return rows.flatMap((row, index) => [
    ...(index === 0 ? [] : ['─'.repeat(Math.min(columns, nameWidth + GAP.length + MIN_WIDTH))]),
    ...head.map((name, at) =>
      asciiTrimEnd(`${padded(name, nameWidth, false)}${GAP}${shortened(row[at] ?? '', cellWidth)}`),
    ),
  ])
}

/** Makes columns fit by cutting the widest ones to the same width. @returns undefined when there is not enough room for so many */
export function fitted(widths: readonly number[], available: number): number[] | undefined {
  const sum = (cap: number): number => widths.reduce((total, width) => total + Math.min(width, cap), 0)
  let cap = Math.max(0, greatest(widths))
  while (cap > MIN_WIDTH && sum(cap) > available) cap--
  return sum(cap) > available ? undefined : widths.map((width) => Math.min(width, cap))
}

/** Cuts a text to a width, with an ellipsis at the end. */
export function shortened(text: string, width: number): string {
  return displayWidth(text) <= width ? text : `${cutToWidth(text, width - 1)}…`
}

export function padded(text: string, width: number, toRight = false): string {
  const shown = shortened(text, width)
  const gap = ' '.repeat(Math.max(0, width - displayWidth(shown)))
  return toRight ? gap + shown : shown + gap
}
