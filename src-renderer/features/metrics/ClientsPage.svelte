<script lang="ts">
  import type { ClientRow, NodeReport, Rows } from '../../../src-main/contract/metrics.ts'
  import type { ConnectionInfo, NodeLabel } from '../../../src-main/contract/model.ts'
  import { rowsWithNodes, type Column } from './metric-table.ts'
  import { formatBytes, formatSeconds } from '../../../src-main/shared/format.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { cutText, nodeColumn } from './columns.ts'
  import ReportPage from './ReportPage.svelte'

  type Row = ClientRow & { readonly node: NodeLabel }

  const { connection }: { connection: ConnectionInfo } = $props()
  const i18n = getLanguage()
  const bridge = getBridge()
  const { clients: text, table, units } = $derived(i18n.messages.figures)
  let hidesOwn = $state(false)
  const columns = $derived<Column<Row>[]>([
    nodeColumn(table),
    { id: 'client', title: table.client, kind: 'exact', of: ({ address }) => address },
    {
      id: 'name',
      title: table.clientName,
      kind: 'exact',
      of: ({ name }) => name,
      mark: ({ isOwn }) => (isOwn ? table.own : undefined),
    },
    { id: 'command', title: text.last, kind: 'exact', of: ({ lastCommand }) => lastCommand },
    {
      id: 'memory',
      title: text.memory,
      kind: 'number',
      of: ({ memoryBytes }) => memoryBytes,
      format: formatBytes,
      unit: units.bytes,
    },
    {
      id: 'output',
      title: text.output,
      kind: 'number',
      of: ({ outputBytes }) => outputBytes,
      format: formatBytes,
      unit: units.bytes,
    },
    { id: 'age', title: text.age, kind: 'number', of: ({ ageS }) => ageS, format: formatSeconds, unit: units.s },
    { id: 'idle', title: text.idle, kind: 'number', of: ({ idleS }) => idleS, format: formatSeconds, unit: units.s },
    { id: 'user', title: text.user, kind: 'exact', of: ({ user }) => user },
    { id: 'flags', title: text.flags, kind: 'exact', of: ({ flags }) => flags },
    { id: 'library', title: text.library, kind: 'exact', of: ({ library }) => library },
  ])

  const read = (report: NodeReport<Rows<ClientRow>>) => ({
    nodes: report.answers.map(({ node }) => node),
    rows: rowsWithNodes(report, ({ rows }) => rows.filter(({ isOwn }) => !(hidesOwn && isOwn))),
    cut: cutText(
      report.answers.map(({ value }) => value),
      text.cut,
    ),
    empty: text.empty,
  })
</script>

<ReportPage
  page="clients"
  ask={(filter) => bridge.call('figures.clients', { connectionId: connection.connectionId, filter })}
  {read}
  {columns}
  sortedBy="memory"
  isSearched
>
  {#snippet tools()}
    <label class="check">
      <input type="checkbox" data-testid="figures-hide-own" bind:checked={hidesOwn} />{text.hideOwn}
    </label>
  {/snippet}
</ReportPage>
