import { formatAddress } from '../../shared/address.ts'
import { BYTE_ORDER_MARK, type Cell, csvLine } from '../../shared/csv.ts'
import { english } from '../../shared/message.ts'
import type { Keyspace, NodeLabel } from '../../topology/connections/connections-data.ts'
import type { Job } from './job.ts'

const ROWS_AT_ONCE = 2000
const CHARS_AT_ONCE = 500_000

/** A part of a job's report as CSV: its verdict, its counts by node, then each problem. @returns also where the next part begins */
export function reportTable(job: Job, from: number): { text: string; next: number | undefined } {
  let text = from === 0 ? BYTE_ORDER_MARK + summaryOf(job).map(csvLine).join('') : ''
  let next = from
  for (const { outcome, node, key, line, reason } of job.ledger.entries(from, ROWS_AT_ONCE)) {
    text += csvLine([
      outcome,
      addressOf(node),
      undefined,
      key === undefined ? undefined : { bytes: key },
      line,
      reason && english(reason),
    ])
    next++
    if (text.length > CHARS_AT_ONCE) break
  }
  return { text, next: next < job.ledger.listedCount ? next : undefined }
}

function summaryOf({
  report: { state, order, keyspace, targetKeyspace, nodes, remarks, unlistedCount },
}: Job): Cell[][] {
  const said = (what: string, node: NodeLabel | undefined, count: number | undefined, reason?: string): Cell[] => [
    what,
    addressOf(node),
    count,
    undefined,
    undefined,
    reason,
  ]
  return [
    ['what', 'node', 'count', 'key', 'line', 'reason'],
    said('verdict', undefined, undefined, `${order.kind}: ${state}`),
    ...(order.kind === 'import' ? [] : [said('source', undefined, undefined, nameOf(keyspace))]),
    ...(order.kind === 'copy' || order.kind === 'import'
      ? [said('target', undefined, undefined, nameOf(targetKeyspace!))]
      : []),
    ...remarks.map(({ text, node, detail, keys = [] }) =>
      said(
        'remark',
        node,
        undefined,
        [text, ...(detail === undefined ? [] : [detail]), ...keys].map(english).join(' '),
      ),
    ),
    ...nodes.flatMap(({ node, leftCount, ...tally }) =>
      Object.entries({ ...tally, left: leftCount }).flatMap(([what, count]) =>
        count === undefined ? [] : [said(`total ${what}`, node, count)],
      ),
    ),
    ...(unlistedCount === 0
      ? []
      : [said('not listed', undefined, unlistedCount, 'the list holds 50,000 failures and 10,000 other keys')]),
  ]
}

function nameOf({ db, group }: Keyspace): string {
  return group === undefined ? `database ${db}` : `group ${group}, database ${db}`
}

function addressOf(node: NodeLabel | undefined): Cell {
  return node && formatAddress(node)
}
