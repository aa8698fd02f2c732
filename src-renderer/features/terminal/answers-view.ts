import type { AnswerRow, Answers } from '../../../src-main/contract/model.ts'

/** Above this many rows, only the differences are shown at first. */
const MANY_ROWS = 12

/** Whether each node gave a single value. Such answers are shown as a list of nodes. */
export function isSingleValue({ rows }: Answers): boolean {
  return rows.length === 1 && rows[0]?.label === ''
}

/** Whether to show only the differing rows at first. */
export function startsWithDifferences({ rows }: Answers): boolean {
  return rows.length > MANY_ROWS && rows.some(({ differs }) => differs)
}

export function differingCount({ rows }: Answers): number {
  return rows.filter(({ differs }) => differs).length
}

export function shownRows({ rows }: Answers, onlyDifferences: boolean): readonly AnswerRow[] {
  return onlyDifferences ? rows.filter(({ differs }) => differs) : rows
}

/** Tab-separated lines with the node addresses in the first one, for pasting into a spreadsheet. */
export function answersAsText({ nodes, rows }: Answers): string {
  const head = ['', ...nodes.map(({ host, port }) => `${host}:${port}`)]
  return [head, ...rows.map(({ label, cells }) => [label, ...cells.map((cell) => cell ?? '')])]
    .map((line) => line.join('\t'))
    .join('\n')
}
