<script lang="ts">
  import type { LatencyEvents, LatencySpike, NodeReport } from '../../../src-main/contract/metrics.ts'
  import type { ConnectionInfo, NodeLabel } from '../../../src-main/contract/model.ts'
  import { nodesBy, rowsWithNodes, type Column } from './metric-table.ts'
  import { formatMs } from '../../../src-main/shared/format.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { cutText, nodeColumn, settingLine, timeColumn } from './columns.ts'
  import Remark from './Remark.svelte'
  import ReportPage from './ReportPage.svelte'

  type Row = LatencySpike & { readonly node: NodeLabel; readonly thresholdMs: number | undefined }

  const { connection }: { connection: ConnectionInfo } = $props()
  const i18n = getLanguage()
  const bridge = getBridge()
  const { latency: text, slow, table, units, big } = $derived(i18n.messages.figures)
  const columns = $derived<Column<Row>[]>([
    timeColumn(table),
    nodeColumn(table),
    { id: 'event', title: text.event, kind: 'exact', of: ({ event }) => event },
    {
      id: 'took',
      title: slow.took,
      kind: 'number',
      of: ({ durationMs }) => durationMs,
      format: formatMs,
      unit: units.ms,
    },
    { id: 'worst', title: text.worst, kind: 'number', of: ({ worstMs }) => worstMs, format: formatMs, unit: units.ms },
    {
      id: 'threshold',
      title: slow.threshold,
      kind: 'number',
      of: ({ thresholdMs }) => thresholdMs,
      format: (ms) => (ms === 0 ? big.off : formatMs(ms)),
      unit: units.ms,
    },
  ])

  const read = (report: NodeReport<LatencyEvents>) => ({
    nodes: report.answers.map(({ node }) => node),
    rows: rowsWithNodes(report, ({ rows, thresholdMs }) => rows.map((row) => ({ ...row, thresholdMs }))),
    cut: cutText(
      report.answers.map(({ value }) => value),
      slow.cut,
    ),
    empty: text.empty,
  })
</script>

<ReportPage
  page="latency"
  ask={() => bridge.call('figures.latency', { connectionId: connection.connectionId })}
  {read}
  {columns}
  sortedBy="time"
>
  {#snippet remarks({ answers, nodeCount })}
    {#each nodesBy(answers, ({ thresholdMs }) => thresholdMs) as [thresholdMs, nodes] (String(thresholdMs))}
      {#if thresholdMs === 0}
        <Remark
          text={text.off}
          {nodes}
          allCount={nodeCount}
          isWarning
          remedy={settingLine(connection, 'latency-monitor-threshold', 100)}
        />
      {:else}
        <Remark
          text={thresholdMs === undefined ? slow.untold : text.from(formatMs(thresholdMs))}
          {nodes}
          allCount={nodeCount}
        />
      {/if}
    {/each}
  {/snippet}
</ReportPage>
