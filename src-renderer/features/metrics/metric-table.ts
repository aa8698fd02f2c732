import type { NodeReport, SheetCell } from '../../../src-main/contract/metrics.ts'
import type { NodeLabel } from '../../../src-main/contract/model.ts'
import { formatAddress } from '../../../src-main/shared/address.ts'

/* Tables of figures: one description of a column serves showing, sorting, filtering and saving. */

export type Column<R> = {
  readonly id: string
  readonly title: string
  /** A word beside the value. */
  readonly mark?: (row: R) => string | undefined
  /** What the filter searches, if that is more than the cell's text. */
  readonly searchText?: (row: R) => string
  /** Shown only in the first row of a group. */
  readonly isOfGroup?: boolean
} & (
  | { readonly kind: 'node'; readonly of: (row: R) => NodeLabel }
  | { readonly kind: 'nodes'; readonly of: (row: R) => readonly NodeLabel[] }
  /** `unit` is that of the plain number in a file. */
  | {
      readonly kind: 'number'
      readonly of: (row: R) => number | undefined
      readonly format: (value: number) => string
      readonly unit?: string
    }
  | { readonly kind: 'time'; readonly of: (row: R) => number | undefined }
  /** `exact` is what a server sent, `words` are our own. A wide column takes the room that is left. */
  | { readonly kind: 'exact' | 'words'; readonly of: (row: R) => string; readonly isWide?: boolean }
)

export interface Order {
  readonly columnId: string
  readonly isFalling: boolean
}

export interface SheetWords {
  readonly shard: string
  readonly role: string
  readonly remark: string
  readonly roles: Readonly<Record<NodeLabel['role'], string>>
}

const IN_ORDER = new Intl.Collator('en', { numeric: true })

/** The rows of all nodes, each with its node. */
export function rowsWithNodes<T, R>(
  { answers }: NodeReport<T>,
  rowsOf: (value: T) => readonly R[],
): (R & { readonly node: NodeLabel })[] {
  return answers.flatMap(({ node, value }) => rowsOf(value).map((row) => ({ ...row, node })))
}

/** Nodes by something that they have in common, the largest group first. */
export function nodesBy<T, K>(answers: NodeReport<T>['answers'], keyOf: (value: T) => K): [K, NodeLabel[]][] {
  return [...Map.groupBy(answers, ({ value }) => keyOf(value))]
    .map(([key, group]): [K, NodeLabel[]] => [key, group.map(({ node }) => node)])
    .sort(([, a], [, b]) => b.length - a.length)
}

/** What is unknown comes last, whichever way the order goes. */
export function sortedRows<R>(
  rows: readonly R[],
  columns: readonly Column<R>[],
  order: Order | undefined,
): readonly R[] {
  const column = columns.find(({ id }) => id === order?.columnId)
  if (column === undefined) return rows
  const sign = order?.isFalling ? -1 : 1
  return rows
    .map((row) => ({ row, key: sortKey(column, row) }))
    .sort(({ key: a }, { key: b }) => {
      if (a === undefined || b === undefined) return Number(a === undefined) - Number(b === undefined)
      return sign * (typeof a === 'number' && typeof b === 'number' ? a - b : IN_ORDER.compare(String(a), String(b)))
    })
    .map(({ row }) => row)
}

function sortKey<R>(column: Column<R>, row: R): number | string | undefined {
  if (column.kind === 'nodes') return column.of(row).length
  if (column.kind !== 'node') return column.of(row)
  const node = column.of(row)
  return `${(node.shard ?? '').length} ${node.shard} ${node.role} ${formatAddress(node)}`
}

/** The rows of one node, or of all, that have `wanted` in one of their texts. */
export function matchingRows<R>(
  rows: readonly R[],
  columns: readonly Column<R>[],
  wanted: string,
  address: string,
): readonly R[] {
  const lower = wanted.toLowerCase()
  const hasText = (row: R): boolean =>
    columns.some((column) =>
      column.kind === 'node'
        ? formatAddress(column.of(row)).toLowerCase() === lower
        : (column.kind === 'exact' || column.kind === 'words') &&
          (column.searchText ?? column.of)(row).toLowerCase().includes(lower),
    )
  const hasNode = (row: R): boolean =>
    columns.some((column) =>
      (column.kind === 'node' ? [column.of(row)] : column.kind === 'nodes' ? column.of(row) : []).some(
        (node) => formatAddress(node) === address,
      ),
    )
  return rows.filter((row) => (wanted === '' || hasText(row)) && (address === '' || hasNode(row)))
}

export function sheetHeading<R>(columns: readonly Column<R>[], words: SheetWords): SheetCell[] {
  const titles = columns.flatMap((column) =>
    column.kind === 'node'
      ? [column.title, words.shard, words.role]
      : column.kind === 'number' && column.unit
        ? `${column.title} (${column.unit})`
        : column.title,
  )
  return [...titles, words.remark]
}

export function sheetRow<R>(row: R, columns: readonly Column<R>[], words: SheetWords): SheetCell[] {
  return [
    ...columns.flatMap((column) => sheetCells(column, row, words)),
    columns.flatMap(({ mark }) => mark?.(row) ?? []).join(', '),
  ]
}

/** A line that says whose rows are missing and why, so that a file doesn't pass for complete. */
export function sheetRemark<R>(
  node: NodeLabel | undefined,
  remark: string,
  columns: readonly Column<R>[],
  words: SheetWords,
): SheetCell[] {
  const cells = columns.flatMap((column): SheetCell[] => {
    if (column.kind === 'node') return node === undefined ? [null, null, null] : nodeCells(node, words)
    return [column.kind === 'nodes' && node !== undefined ? formatAddress(node) : null]
  })
  return [...cells, remark]
}

function sheetCells<R>(column: Column<R>, row: R, words: SheetWords): SheetCell[] {
  switch (column.kind) {
    case 'node':
      return nodeCells(column.of(row), words)
    case 'nodes':
      return [column.of(row).map(formatAddress).join(' ')]
    case 'time': {
      const atMs = column.of(row)
      return [atMs === undefined ? null : new Date(atMs).toISOString()]
    }
    case 'exact':
      return [column.of(row) === '' ? null : { exact: column.of(row) }]
    default:
      return [column.of(row) ?? null]
  }
}

function nodeCells(node: NodeLabel, words: SheetWords): SheetCell[] {
  return [formatAddress(node), node.shard ?? null, words.roles[node.role]]
}
