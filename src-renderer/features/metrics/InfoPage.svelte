<script lang="ts">
  import type { InfoRow, NodeReport, Rows } from '../../../src-main/contract/metrics.ts'
  import type { ConnectionInfo, NodeLabel } from '../../../src-main/contract/model.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { cutText, nodeColumn } from './columns.ts'
  import { type Column, rowsWithNodes } from './metric-table.ts'
  import ReportPage from './ReportPage.svelte'

  type Row = InfoRow & { readonly node: NodeLabel }

  const { connection }: { connection: ConnectionInfo } = $props()
  const i18n = getLanguage()
  const bridge = getBridge()
  const { info: text, table } = $derived(i18n.messages.figures)
  const columns = $derived<Column<Row>[]>([
    { id: 'section', title: text.section, kind: 'exact', of: ({ section }) => section, isOfGroup: true },
    { id: 'name', title: text.name, kind: 'exact', of: ({ name }) => name, isOfGroup: true },
    nodeColumn(table),
    {
      id: 'value',
      title: text.value,
      kind: 'exact',
      of: ({ value }) => value,
      searchText: ({ name, value }) => `${name}:${value}`,
      isWide: true,
    },
  ])
  const fieldOf = ({ section, name }: InfoRow): string => `${section} ${name}`

  const read = (report: NodeReport<Rows<InfoRow>>) => ({
    nodes: report.answers.map(({ node }) => node),
    rows: [
      ...Map.groupBy(
        rowsWithNodes(report, ({ rows }) => rows),
        fieldOf,
      ).values(),
    ].flat(),
    cut: cutText(
      report.answers.map(({ value }) => value),
      text.cut,
    ),
    empty: text.empty,
  })
</script>

<ReportPage
  page="info"
  ask={(filter) => bridge.call('figures.info', { connectionId: connection.connectionId, filter })}
  {read}
  {columns}
  groupOf={fieldOf}
  isSearched
/>
