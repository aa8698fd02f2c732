import type { LoggedCommand, Rows } from '../../../src-main/contract/metrics.ts'
import type { ConnectionInfo, NodeLabel } from '../../../src-main/contract/model.ts'
import type { Messages } from '../../i18n/en.ts'
import type { Column } from './metric-table.ts'
import { formatCount } from '../../../src-main/shared/format.ts'

/* What several tables have in common. */

type TableWords = Messages['figures']['table']

export function nodeColumn<R extends { readonly node: NodeLabel }>(text: TableWords): Column<R> {
  return { id: 'node', title: text.node, kind: 'node', of: ({ node }) => node }
}

export function timeColumn<R extends { readonly atMs: number | undefined }>(text: TableWords): Column<R> {
  return { id: 'time', title: text.time, kind: 'time', of: ({ atMs }) => atMs }
}

/** What was sent, and by whom. */
export function commandColumns<R extends LoggedCommand>(text: TableWords): Column<R>[] {
  return [
    { id: 'command', title: text.command, kind: 'exact', of: ({ command }) => command, isWide: true },
    { id: 'client', title: text.client, kind: 'exact', of: ({ clientAddress }) => clientAddress },
    {
      id: 'name',
      title: text.clientName,
      kind: 'exact',
      of: ({ clientName }) => clientName,
      mark: ({ isOwn }) => (isOwn ? text.own : undefined),
    },
  ]
}

/** @returns undefined if the nodes have no more rows than these */
export function cutText(
  parts: readonly Rows<unknown>[],
  words: (shown: string, all: string) => string,
): string | undefined {
  const shownCount = parts.reduce((count, { rows }) => count + rows.length, 0)
  const allCount = parts.reduce((count, { totalCount }) => count + totalCount, 0)
  return shownCount < allCount ? words(formatCount(shownCount), formatCount(allCount)) : undefined
}

/** CONFIG SET as a terminal of this connection takes it. */
export function settingLine({ kind }: ConnectionInfo, name: string, value: number): string {
  return `${kind === 'cluster' ? ':all ' : ''}CONFIG SET ${name} ${value}`
}
