import type { JobReport } from '../../../src-main/contract/bulk.ts'
import type { HistoryEntry } from '../../../src-main/contract/model.ts'
import type { Messages } from '../../i18n/en.ts'
import type { HistoryEntry as Change } from '../change/change-history.ts'
import type { TimeRange } from './time-chart.ts'

/** Something that may explain a turn of the lines. */
export interface ChartEvent {
  readonly kind: 'failover' | 'change'
  readonly atMs: number
  readonly text: string
}

const MAX_EVENTS = 12

/** The bulk jobs that write to this connection. A copy writes to its target. */
export function jobsWritingTo(connectionId: string, jobs: readonly JobReport[]): JobReport[] {
  return jobs.filter(
    ({ order, connectionId: ownId }) =>
      order.kind !== 'export' && (order.kind === 'copy' ? order.targetId : ownId) === connectionId,
  )
}

/** The latest failovers, and the starts of Slotscope's own changes and bulk jobs, in their order. */
export function eventsIn(
  { fromMs, toMs }: TimeRange,
  seen: readonly HistoryEntry[],
  { changes, jobs }: { readonly changes: readonly Change[]; readonly jobs: readonly JobReport[] },
  messages: Messages,
): ChartEvent[] {
  const failovers = seen.flatMap(({ atMs, changes: own }): ChartEvent[] => {
    const promoted = own.flatMap((change) => (change.kind === 'promoted' ? [change.node.address] : []))
    return promoted.length === 0
      ? []
      : [{ kind: 'failover', atMs, text: messages.figures.charts.failover(promoted[0]!, promoted.length - 1) }]
  })
  const started = changes.map(({ kind, startedAtMs }): ChartEvent => ({
    kind: 'change',
    atMs: startedAtMs,
    text: messages.changes.titles[kind] ?? kind,
  }))
  const written = jobs.map(({ order, startedAtMs }): ChartEvent => ({
    kind: 'change',
    atMs: startedAtMs,
    text: messages.bulk.titles[order.kind],
  }))
  return [...failovers, ...started, ...written]
    .filter(({ atMs }) => fromMs <= atMs && atMs <= toMs)
    .sort((a, b) => a.atMs - b.atMs)
    .slice(-MAX_EVENTS)
}
