import { asciiTrimEnd } from '../../shared/ascii.ts'
import { displayWidth } from '../display-width.ts'
import { fitted, padded } from '../tables/text-table.ts'
import type { Answers, AnswerRow } from './answers.ts'
import type { TargetNode } from './node-roll.ts'
import { greatest } from '../../shared/extremes.ts'
import { plural } from '../../shared/plural.ts'

const ODD = '\x1b[33m'
const DIM = '\x1b[90m'
const RESET = '\x1b[0m'
const MARK = '≠'
const NOT_SAID = '–'
/** With more rows than this, only those that differ are shown. The others are counted. */
const MANY_ROWS = 40
const GAP = '  '

/**
 * Formats answers for a terminal. Single values make a list with one line per node. Others make a table with one column per node, or one
 * row after another if that is too wide. Rows that differ begin with ≠, and so do the odd cells in them.
 */
export function answerLines(answers: Answers, columns?: number): string[] {
  const { rows, nodes, cutRowCount } = answers
  const single = rows.length === 1 && rows[0]!.label === ''
  if (single) return [...singleLines(rows[0]!, nodes), footer(answers, 0)]
  const shown = rows.length > MANY_ROWS ? rows.filter(({ differs }) => differs) : rows
  const table = shown.length === 0 ? [] : (sideBySide(shown, nodes, columns) ?? rowByRow(shown, nodes))
  return [...table, footer(answers, rows.length - shown.length + cutRowCount)]
}

function singleLines(row: AnswerRow, nodes: readonly TargetNode[]): string[] {
  const nameWidth = greatest(nodes.map((node) => nameOf(node).length))
  return nodes.map(
    (node, at) =>
      `${rowMark(row.odd[at]!)}${padded(nameOf(node), nameWidth)}  ${DIM}${roleOf(node)}${RESET}  ${painted(row, at)}`,
  )
}

function sideBySide(
  rows: readonly AnswerRow[],
  nodes: readonly TargetNode[],
  columns: number | undefined,
): string[] | undefined {
  const labels = greatest(rows.map(({ label }) => displayWidth(label)))
  const natural = nodes.map((node, at) =>
    Math.max(nameOf(node).length, greatest(rows.map((row) => displayWidth(cellOf(row, at))))),
  )
  const widths = columns === undefined ? natural : fitted(natural, columns - 2 - labels - nodes.length * GAP.length)
  if (widths === undefined) return undefined
  const head = `${DIM}${' '.repeat(2 + labels)}${asciiTrimEnd(nodes.map((node, at) => GAP + padded(nameOf(node), widths[at]!)).join(''))}${RESET}`
  return [
    head,
    ...rows.map((row) => {
      const cells = nodes.map((_, at) => {
        const cell = padded(cellOf(row, at), widths[at]!)
        return (
          GAP +
          (row.odd[at]!
            ? `${ODD}${asciiTrimEnd(cell)}${RESET}${' '.repeat(cell.length - asciiTrimEnd(cell).length)}`
            : cell)
        )
      })
      return asciiTrimEnd(`${rowMark(row.differs)}${padded(row.label, labels)}${cells.join('')}`)
    }),
  ]
}

function rowByRow(rows: readonly AnswerRow[], nodes: readonly TargetNode[]): string[] {
  const nameWidth = greatest(nodes.map((node) => nameOf(node).length))
  return rows.flatMap((row) => {
    if (!row.differs) return [`  ${row.label}  ${cellOf(row, 0)}`]
    return [
      `${rowMark(true)}${row.label}`,
      ...nodes.map((node, at) => `    ${padded(nameOf(node), nameWidth)}  ${painted(row, at)}`),
    ]
  })
}

function footer({ rows, nodes }: Answers, hiddenCount: number): string {
  const differing = rows.filter(({ differs }) => differs).length
  const count = plural(nodes.length, 'node')
  const verdict =
    differing === 0
      ? 'the same answer'
      : rows.length === 1
        ? 'answers differ'
        : `${differing} of ${rows.length} lines differ`
  return `${DIM}${count}: ${verdict}${hiddenCount === 0 ? '' : `; ${hiddenCount} lines not shown`}${RESET}`
}

function painted(row: AnswerRow, at: number): string {
  return row.odd[at]! ? `${ODD}${cellOf(row, at)}${RESET}` : cellOf(row, at)
}

function cellOf(row: AnswerRow, at: number): string {
  const cell = row.cells[at] ?? NOT_SAID
  return row.odd[at]! && row.label !== '' ? `${MARK} ${cell}` : cell
}

function rowMark(marked: boolean): string {
  return marked ? `${ODD}${MARK}${RESET} ` : '  '
}

function nameOf({ host, port }: TargetNode): string {
  return `${host}:${port}`
}

function roleOf({ role }: TargetNode): string {
  return role === 'replica' ? 'replica' : 'primary'
}
