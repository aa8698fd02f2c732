<script lang="ts">
  import type { MetricName, NodeMetrics, SheetCell, WatchedNode } from '../../../src-main/contract/metrics.ts'
  import Icon from '../../ui/Icon.svelte'
  import { formatByteRate, formatRate, formatTimeOfDay } from './metric-charts.ts'
  import { formatAddress } from '../../../src-main/shared/address.ts'
  import { metricsAt, type KeptRound } from './metric-rounds.ts'
  import { sheetHeading, sheetRow, type Column, type Order } from './metric-table.ts'
  import { formatBytes, formatCount, formatShare } from '../../../src-main/shared/format.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import type { MetricCharts } from './metric-charts.svelte.ts'
  import { nodeColumn, timeColumn } from './columns.ts'
  import MetricTable from './MetricTable.svelte'

  type Row = WatchedNode & { readonly atMs: number | undefined; readonly figures: NodeMetrics | null | undefined }

  const { charts }: { charts: MetricCharts } = $props()
  const app = getApp()
  const { charts: text, table, units, sheet } = $derived(app.messages.figures)
  let order = $state<Order>()
  const figure = (id: MetricName, title: string, format: (value: number) => string, unit = ''): Column<Row> => ({
    id,
    title,
    kind: 'number',
    of: ({ figures }) => figures?.[id],
    format,
    unit,
  })
  const columns = $derived<Column<Row>[]>([
    { ...nodeColumn<Row>(table), mark: ({ figures }) => (figures === null ? text.silent : undefined) },
    figure('opsPerS', text.headings.ops, formatRate),
    figure('usedBytes', text.titles.memory, formatBytes, units.bytes),
    {
      id: 'limit',
      title: text.limit,
      kind: 'number',
      of: ({ maxBytes }) => maxBytes,
      format: (maxBytes) => (maxBytes === 0 ? text.noLimit : formatBytes(maxBytes)),
      unit: units.bytes,
    },
    figure('clientCount', text.titles.clients, formatCount),
    figure('hitShare', text.headings.hits, formatShare, units.share),
    figure('lagBytes', text.headings.lag, formatBytes, units.bytes),
    {
      ...figure('cpuShare', text.titles.cpu, formatShare, units.cores),
      mark: ({ sharesProcess, figures }) =>
        sharesProcess && figures?.cpuShare !== undefined ? text.process : undefined,
    },
    figure('inBytesPerS', text.in, formatByteRate, units.bytesPerS),
    figure('outBytesPerS', text.out, formatByteRate, units.bytesPerS),
    figure('evictionsPerS', text.headings.evictions, formatRate),
    figure('keyCount', text.titles.keys, formatCount),
    figure('expiriesPerS', text.headings.expiries, formatRate),
  ])
  const rowsAt = (round: KeptRound | undefined, nodes: readonly WatchedNode[]): Row[] =>
    nodes.map((watched) => ({ ...watched, atMs: round?.atMs, figures: metricsAt(round, formatAddress(watched.node)) }))

  function* sheetOf(
    rounds: readonly KeptRound[],
    nodes: readonly WatchedNode[],
    shown: readonly Column<Row>[],
  ): Generator<SheetCell[]> {
    const [words, all] = [sheet, [timeColumn<Row>(table), ...shown]]
    yield sheetHeading(all, words)
    for (const round of rounds) for (const row of rowsAt(round, nodes)) yield sheetRow(row, all, words)
  }

  function save(name: string, rounds: readonly KeptRound[]) {
    // Only the present limit is known, which says nothing about the past.
    void app.metrics.save(
      name,
      sheetOf(
        rounds,
        charts.listed,
        columns.filter(({ id }) => id !== 'limit' || rounds.length === 1),
      ),
    )
  }

  function draw(addresses: readonly string[], isDrawn: boolean) {
    for (const address of addresses) charts.hidden[isDrawn ? 'delete' : 'add'](address)
  }
</script>

<div class="heading">
  <h2 class="text-body" data-testid="figures-moment">{text.valuesAt(formatTimeOfDay(charts.round?.atMs ?? 0))}</h2>
  {#if charts.pinnedMs !== undefined}<button
      type="button"
      class="icon-button"
      data-testid="figures-now"
      onclick={() => (charts.pinnedMs = undefined)}
    >
      {text.now}
    </button>{/if}
  <span class="gap"></span>
  <button type="button" class="icon-button" onclick={() => charts.hidden.clear()}>{text.showAll}</button>
  <button
    type="button"
    class="icon-button"
    data-testid="figures-draw-none"
    onclick={() =>
      draw(
        charts.listed.map(({ node }) => formatAddress(node)),
        false,
      )}
  >
    {text.showNone}
  </button>
  <button
    type="button"
    class="icon-button"
    data-testid="figures-save"
    disabled={app.metrics.isSaving}
    onclick={() => save('figures', charts.round ? [charts.round] : [])}
  >
    <Icon name="disk" size={14} />{table.save}
  </button>
  <button
    type="button"
    class="icon-button"
    data-testid="figures-save-history"
    disabled={app.metrics.isSaving}
    onclick={() => save('figures-history', charts.rounds)}
  >
    <Icon name={app.metrics.isSaving ? 'hourglass' : 'disk'} size={14} />{text.saveHistory}
  </button>
</div>
<MetricTable
  label={text.nodes}
  {columns}
  rows={rowsAt(charts.round, charts.listed)}
  leadTitle={text.drawn}
  {order}
  onsort={(chosen) => (order = chosen)}
>
  {#snippet lead({ node })}
    {const address = $derived(formatAddress(node))}
    <input
      type="checkbox"
      aria-label={text.draw(address)}
      checked={!charts.hidden.has(address)}
      onchange={({ currentTarget }) => draw([address], currentTarget.checked)}
    />
  {/snippet}
</MetricTable>

<style>
  .heading {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1);
    margin-bottom: calc(-1 * var(--space-1));
  }

  .gap {
    flex: 1;
  }

  input {
    display: block;
    margin: 3px 0 0;
    accent-color: var(--accent);
  }
</style>
