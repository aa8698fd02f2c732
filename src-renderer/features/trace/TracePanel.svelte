<script lang="ts">
  import EmptyState from '../../ui/EmptyState.svelte'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import ClientRedirects from './ClientRedirects.svelte'
  import ExportDialog from './ExportDialog.svelte'
  import SequenceView from './SequenceView.svelte'
  import TraceCounters from './TraceCounters.svelte'
  import TraceRows from './TraceRows.svelte'
  import TraceTools from './TraceTools.svelte'

  const app = getApp()
  const view = app.traceView
  const text = $derived(app.messages.trace)
  const connectionId = $derived(app.connections.selectedId)
  const topology = $derived(app.topology)
  const record = $derived(app.traces.of(connectionId))
  const shown = $derived(view.filter(record.traces))
  const selected = $derived.by(() => {
    const { current } = app.selection
    return current.kind === 'trace' ? record.traces.find((trace) => trace.id === current.traceId) : undefined
  })
  const told = $derived(selected ?? shown.at(-1))
</script>

<section aria-label={text.label}>
  <TraceTools {connectionId} {shown} counters={record.counters} />
  {#if record.droppedCount > 0 && view.mode !== 'clients'}<p class="dropped" role="status">
      {text.dropped(formatCount(record.droppedCount))}
    </p>{/if}
  {#if connectionId === undefined}
    <div class="nothing" data-testid="trace-list">
      <EmptyState icon="trace" title={text.empty} hint={text.noConnection} />
    </div>
  {:else if view.mode === 'clients'}
    <ClientRedirects {connectionId} {topology} />
  {:else if view.mode === 'counters'}
    <TraceCounters {connectionId} {topology} />
  {:else if shown.length === 0}
    <div class="nothing" data-testid="trace-list">
      {#if record.traces.length === 0}<EmptyState icon="trace" title={text.empty} hint={text.emptyHint} />
      {:else}<EmptyState icon="search" title={text.noMatch} hint={app.messages.traceView.searchHint} />{/if}
    </div>
  {:else if view.mode === 'sequence'}
    <div class="beside">
      <TraceRows {shown} {topology} brief />
      {#if told}<div class="story"><SequenceView trace={told} {topology} /></div>{/if}
    </div>
  {:else}
    <TraceRows {shown} {topology} />
  {/if}
</section>
{#if view.exporting && connectionId !== undefined}
  <ExportDialog {connectionId} traceIds={shown.map((trace) => trace.id)} onclose={() => (view.exporting = false)} />
{/if}

<style>
  section {
    display: flex;
    flex-direction: column;
    height: 100%;
    container-type: inline-size;
  }

  .dropped {
    flex: none;
    padding: 4px var(--space-3);
    background: var(--warn-soft);
    color: var(--warn);
    font-size: var(--text-small);
  }

  .nothing {
    flex: 1;
    min-height: 0;
    overflow: auto;
  }

  .beside {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(200px, 30%) 1fr;
    min-height: 0;
  }

  .beside > :global(.list) {
    border-right: 1px solid var(--line);
  }

  .story {
    min-width: 0;
    min-height: 0;
  }
</style>
