<script lang="ts">
  import type { CommandLog, LoggedCommand, NodeReport } from '../../../src-main/contract/metrics.ts'
  import type { ConnectionInfo, NodeLabel } from '../../../src-main/contract/model.ts'
  import { formatMicroseconds } from './metric-charts.ts'
  import { nodesBy, rowsWithNodes, type Column } from './metric-table.ts'
  import Term from '../../ui/Term.svelte'
  import { formatAddress } from '../../../src-main/shared/address.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { tellOutcome } from './node-actions.ts'
  import { commandColumns, cutText, nodeColumn, settingLine, timeColumn } from './columns.ts'
  import Remark from './Remark.svelte'
  import ReportPage from './ReportPage.svelte'

  type Row = LoggedCommand & { readonly node: NodeLabel; readonly threshold: number | undefined }

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const { bridge } = app
  let report: { refresh(): Promise<void> } | undefined
  const { slow: text, table, units, big } = $derived(app.messages.figures)
  const columns = $derived<Column<Row>[]>([
    timeColumn(table),
    nodeColumn(table),
    {
      id: 'took',
      title: text.took,
      kind: 'number',
      of: ({ amount }) => amount,
      format: formatMicroseconds,
      unit: units.us,
    },
    ...commandColumns<Row>(table),
    {
      id: 'threshold',
      title: text.threshold,
      kind: 'number',
      of: ({ threshold }) => threshold,
      format: (us) => (us < 0 ? big.off : formatMicroseconds(us)),
      unit: units.us,
    },
  ])

  const read = (report: NodeReport<CommandLog>) => ({
    nodes: report.answers.map(({ node }) => node),
    rows: rowsWithNodes(report, ({ rows, threshold }) => rows.map((row) => ({ ...row, threshold }))),
    cut: cutText(
      report.answers.map(({ value }) => value),
      text.cut,
    ),
    empty: text.empty,
  })

  function askToReset(node: NodeLabel | undefined, nodeCount: number) {
    // The groups of a sentinel may belong to different applications.
    if (node === undefined && (app.topology?.sentinelGroups?.length ?? 0) > 1)
      return app.notices.tell(text.chooseNode, text.severalGroups, 'warn')
    const { connectionId } = connection
    const where = node === undefined ? table.everyNode(nodeCount) : formatAddress(node)
    const reset = async (): Promise<void> => {
      const at = node && { node: { host: node.host, port: node.port } }
      tellOutcome(await bridge.call('figures.resetSlowLog', { connectionId, ...at }), text.wasReset(where), app)
      await report?.refresh()
    }
    app.layout.confirm({
      title: text.resetTitle(where),
      lead: text.resetLead,
      action: text.reset,
      connection,
      run: () => void reset(),
    })
  }
</script>

<ReportPage
  bind:this={report}
  page="slow"
  ask={() => bridge.call('figures.slowLog', { connectionId: connection.connectionId })}
  {read}
  {columns}
  sortedBy="time"
>
  {#snippet tools({ answers, nodeCount }, node)}
    <Term term="slow-log" text={app.messages.figures.pages.slow} />
    {#if !connection.readOnly}<button
        type="button"
        class="button"
        data-testid="figures-reset"
        onclick={() => askToReset(nodeCount === 1 ? (node ?? answers[0]?.node) : node, nodeCount)}
      >
        {text.reset}…
      </button>{/if}
  {/snippet}
  {#snippet remarks({ answers, nodeCount })}
    {#each nodesBy(answers, ({ threshold }) => threshold) as [threshold, nodes] (String(threshold))}
      {#if threshold !== undefined && threshold < 0}
        <Remark
          text={text.off}
          {nodes}
          allCount={nodeCount}
          isWarning
          remedy={settingLine(connection, 'slowlog-log-slower-than', 10_000)}
        />
      {:else}
        <Remark
          text={threshold === undefined ? text.untold : text.from(formatMicroseconds(threshold))}
          {nodes}
          allCount={nodeCount}
        />
      {/if}
    {/each}
  {/snippet}
</ReportPage>
