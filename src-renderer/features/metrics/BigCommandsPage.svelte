<script lang="ts">
  import type { BigCommands, LoggedCommand, NodeReport } from '../../../src-main/contract/metrics.ts'
  import type { ConnectionInfo, NodeLabel } from '../../../src-main/contract/model.ts'
  import { nodesBy, rowsWithNodes, type Column } from './metric-table.ts'
  import { formatBytes } from '../../../src-main/shared/format.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { commandColumns, cutText, nodeColumn, timeColumn } from './columns.ts'
  import Remark from './Remark.svelte'
  import ReportPage from './ReportPage.svelte'

  type Row = LoggedCommand & {
    readonly node: NodeLabel
    readonly kind: keyof BigCommands
    readonly threshold: number | undefined
  }

  const { connection }: { connection: ConnectionInfo } = $props()
  const i18n = getLanguage()
  const bridge = getBridge()
  const { big: text, slow, table, units } = $derived(i18n.messages.figures)
  const KINDS = ['requests', 'replies'] as const
  const thresholdText = (sizeBytes: number | undefined): string =>
    sizeBytes === undefined ? table.unknown : sizeBytes < 0 ? text.off : formatBytes(sizeBytes)
  const columns = $derived<Column<Row>[]>([
    timeColumn(table),
    nodeColumn(table),
    { id: 'kind', title: text.what, kind: 'words', of: ({ kind }) => text.kinds[kind] },
    {
      id: 'size',
      title: text.size,
      kind: 'number',
      of: ({ amount }) => amount,
      format: formatBytes,
      unit: units.bytes,
    },
    ...commandColumns<Row>(table),
    {
      id: 'threshold',
      title: slow.threshold,
      kind: 'number',
      of: ({ threshold }) => threshold,
      format: thresholdText,
      unit: units.bytes,
    },
  ])

  function read(report: NodeReport<BigCommands>) {
    const logs = report.answers.flatMap(({ value }) => KINDS.flatMap((kind) => value[kind] ?? []))
    return {
      nodes: report.answers.map(({ node }) => node),
      rows: rowsWithNodes(report, (value) =>
        KINDS.flatMap(
          (kind) => value[kind]?.rows.map((row) => ({ ...row, kind, threshold: value[kind]?.threshold })) ?? [],
        ),
      ),
      cut: cutText(logs, slow.cut),
      empty: logs.length === 0 ? text.emptyUnable : text.empty,
    }
  }

  const remarkOf = ({ requests, replies }: BigCommands): string =>
    requests && replies ? text.from(thresholdText(requests.threshold), thresholdText(replies.threshold)) : text.unable
</script>

<ReportPage
  page="big"
  ask={() => bridge.call('figures.bigCommands', { connectionId: connection.connectionId })}
  {read}
  {columns}
  sortedBy="time"
>
  {#snippet remarks({ answers, nodeCount })}
    {#each nodesBy(answers, remarkOf) as [remark, nodes] (remark)}<Remark
        text={remark}
        {nodes}
        allCount={nodeCount}
        isWarning={remark === text.unable}
      />{/each}
  {/snippet}
</ReportPage>
