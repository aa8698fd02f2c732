<script lang="ts">
  import type { ClientRow, NodeReport, Rows } from '../../../src-main/contract/metrics.ts'
  import type { ConnectionInfo, NodeLabel } from '../../../src-main/contract/model.ts'
  import { rowsWithNodes, type Column } from './metric-table.ts'
  import { formatBytes, formatSeconds } from '../../../src-main/shared/format.ts'
  import { formatAddress } from '../../../src-main/shared/address.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import Icon from '../../ui/Icon.svelte'
  import { tellOutcome } from './node-actions.ts'
  import { cutText, nodeColumn } from './columns.ts'
  import ReportPage from './ReportPage.svelte'

  type Row = ClientRow & { readonly node: NodeLabel }

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const { bridge } = app
  let report: { refresh(): Promise<void> } | undefined
  const { clients: text, table, units } = $derived(app.messages.figures)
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

  function askToKill({ node, id, address, name, flags }: Row) {
    const { connectionId } = connection
    const kill = async (): Promise<void> => {
      const client = { node: { host: node.host, port: node.port }, clientId: id, clientAddress: address }
      tellOutcome(await bridge.call('figures.killClient', { connectionId, ...client }), text.wasKilled(address), app)
      await report?.refresh()
    }
    app.layout.confirm({
      title: text.killTitle(name === '' ? address : `${address} (${name})`, formatAddress(node)),
      lead: /[SM]/.test(flags) ? text.killLinkLead : text.killLead,
      action: text.kill,
      connection,
      run: () => void kill(),
    })
  }
</script>

{#snippet killButton(row: Row)}
  {#if !row.isOwn && row.id !== ''}
    <button
      type="button"
      class="icon-button"
      data-testid="figures-kill"
      aria-label="{text.kill} {row.address}"
      title={text.kill}
      onclick={() => askToKill(row)}
    >
      <Icon name="close" size={14} />
    </button>
  {/if}
{/snippet}

<ReportPage
  bind:this={report}
  lead={connection.readOnly ? undefined : killButton}
  leadTitle={text.kill}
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
