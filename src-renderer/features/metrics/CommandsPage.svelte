<script lang="ts">
  import type { CommandCost, NodeReport, Rows } from '../../../src-main/contract/metrics.ts'
  import type { ConnectionInfo, NodeLabel } from '../../../src-main/contract/model.ts'
  import { formatMicroseconds } from './metric-charts.ts'
  import { rowsWithNodes, type Column } from './metric-table.ts'
  import { formatCount, formatShare } from '../../../src-main/shared/format.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { cutText, nodeColumn } from './columns.ts'
  import Remark from './Remark.svelte'
  import ReportPage from './ReportPage.svelte'

  type Row = CommandCost & { readonly node: NodeLabel }

  const { connection }: { connection: ConnectionInfo } = $props()
  const i18n = getLanguage()
  const bridge = getBridge()
  const { commands: text, table, units } = $derived(i18n.messages.figures)
  const time = $derived({ kind: 'number', format: formatMicroseconds, unit: units.us } as const)
  const count = { kind: 'number', format: formatCount } as const
  const columns = $derived<Column<Row>[]>([
    nodeColumn(table),
    { id: 'command', title: table.command, kind: 'exact', of: ({ command }) => command },
    { id: 'total', title: text.total, ...time, of: ({ totalUs }) => totalUs },
    {
      id: 'share',
      title: text.share,
      kind: 'number',
      of: ({ share }) => share,
      format: formatShare,
      unit: units.share,
    },
    { id: 'calls', title: text.calls, ...count, of: ({ callCount }) => callCount },
    {
      id: 'mean',
      title: text.mean,
      ...time,
      of: ({ totalUs, callCount }) => (totalUs === undefined || !callCount ? undefined : totalUs / callCount),
    },
    { id: 'p50', title: text.p50, ...time, of: ({ p50Us }) => p50Us },
    { id: 'p99', title: text.p99, ...time, of: ({ p99Us }) => p99Us },
    { id: 'failed', title: text.failed, ...count, of: ({ failedCount }) => failedCount },
    { id: 'rejected', title: text.rejected, ...count, of: ({ rejectedCount }) => rejectedCount },
  ])

  const read = (report: NodeReport<Rows<CommandCost>>) => ({
    nodes: report.answers.map(({ node }) => node),
    rows: rowsWithNodes(report, ({ rows }) => rows),
    cut: cutText(
      report.answers.map(({ value }) => value),
      text.cut,
    ),
    empty: text.empty,
  })
</script>

<ReportPage
  page="commands"
  ask={() => bridge.call('figures.commands', { connectionId: connection.connectionId })}
  {read}
  {columns}
  sortedBy="total"
>
  {#snippet remarks()}<Remark text={text.since} />{/snippet}
</ReportPage>
