<script lang="ts">
  import { onMount } from 'svelte'
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import type { SizeHistograms, TrackedKeys } from '../../../../src-main/contract/sizes.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { getLayout } from '../../../app/layout.svelte.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getMetrics } from '../../metrics/metrics.svelte.ts'
  import { getKeyspace } from '../keyspace-context.ts'
  import { PolledReport } from '../polled-report.svelte.ts'
  import HistogramTable from './HistogramTable.svelte'
  import KeyTable from './KeyTable.svelte'
  import NodeNote from './NodeNote.svelte'
  import SkewTables from './SkewTables.svelte'
  import SurveyFrame from './SurveyFrame.svelte'
  import TrackedKeysTable from './TrackedKeysTable.svelte'
  import { getSizes } from './sizes.svelte.ts'

  const { connection }: { connection: ConnectionInfo } = $props()
  const i18n = getLanguage()
  const sizes = getSizes()
  const metrics = getMetrics()
  const layout = getLayout()
  const text = $derived(i18n.messages.sizes)
  const { connectionId } = $derived(connection)
  const isCluster = $derived(connection.kind === 'cluster')
  const types = $derived([...new Set(sizes.report?.longest.map(({ type }) => type))].sort())
  let chosenType = $state('')
  const type = $derived(types.includes(chosenType) ? chosenType : '')

  const address = getKeyspace()
  const { bridge } = getApp()
  const tracked = new PolledReport<TrackedKeys>()
  let histograms = $state.raw<SizeHistograms | null>()

  onMount(() => {
    // Where that fails, the survey says why.
    void bridge.call('sizes.histograms', address).then((result) => (histograms = result.ok ? result.value : null))
    return tracked.watch(() => bridge.call('sizes.hotKeys', address))
  })

  function showMonitor() {
    metrics.page = 'monitor'
    layout.view = 'figures'
  }
</script>

{#snippet withoutScan()}
  <div class="cards">
    {#if histograms}<HistogramTable {histograms} />{/if}
    {#if tracked.value}<TrackedKeysTable
        tracked={tracked.value}
        isReadOnly={connection.readOnly}
        onstarted={() => tracked.refresh()}
      />{/if}
  </div>
{/snippet}

<SurveyFrame {connection} extra={histograms || tracked.value ? withoutScan : undefined}>
  {#snippet children(report)}
    {const uncounted = $derived(report.shards.filter(({ limits }) => limits?.countsUses === false))}
    {const emptyText = $derived(report.keyCount === 0 ? text.nothing : undefined)}
    <div class="cards">
      <KeyTable {connectionId} table="biggest" keys={report.biggest} {isCluster} {emptyText} />
      <KeyTable
        {connectionId}
        table="longest"
        keys={report.longest.filter((key) => type === '' || key.type === type)}
        {isCluster}
        {emptyText}
      >
        {#snippet tools()}
          <select
            class="input"
            data-testid="sizes-longest-type"
            aria-label={text.columns.type}
            bind:value={() => type, (value) => (chosenType = value)}
          >
            <option value="">{text.allTypes}</option>
            {#each types as each (each)}<option value={each}>{each}</option>{/each}
          </select>
        {/snippet}
        {#snippet notes()}
          <NodeNote
            lead={text.noLengths}
            shards={report.shards.filter(({ limits }) => limits?.skipsLengths)}
            testId="sizes-no-lengths"
          >
            <button
              type="button"
              class="button"
              data-testid="sizes-lengths-anyway"
              onclick={() => void sizes.start(connectionId, true)}
            >
              {text.lengthsAnyway}
            </button>
          </NodeNote>
        {/snippet}
      </KeyTable>
      <KeyTable {connectionId} table="hottest" keys={report.hottest} {isCluster} {emptyText}>
        {#snippet notes()}
          <NodeNote lead={text.noCounters} shards={uncounted} testId="sizes-no-counters">
            <button type="button" class="button" data-testid="sizes-to-monitor" onclick={showMonitor}>
              {text.toMonitor}
            </button>
          </NodeNote>
        {/snippet}
      </KeyTable>
      {#if isCluster}<SkewTables {connectionId} {report} />{/if}
    </div>
  {/snippet}
</SurveyFrame>

<style>
  .cards {
    --table-height: 256px;

    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 540px), 1fr));
    gap: var(--space-3);
  }

  .cards > :global(:last-child:nth-child(odd)) {
    grid-column: 1 / -1;
  }

  select {
    width: auto;
    max-width: 160px;
    min-height: 26px;
    padding-block: 0;
    font-size: var(--text-small);
  }
</style>
