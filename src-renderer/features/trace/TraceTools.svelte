<script lang="ts">
  import type { CommandTrace, TraceCounters } from '../../../src-main/contract/model.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import Icon from '../../ui/Icon.svelte'
  import Term from '../../ui/Term.svelte'
  import { explain } from './explain.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { explainTrace } from './trace-story.ts'
  import { traceAsText } from './trace-text.ts'
  import { getApp } from '../../app/app-state.svelte.ts'

  const {
    connectionId,
    shown,
    counters,
  }: { connectionId: string | undefined; shown: readonly CommandTrace[]; counters: TraceCounters } = $props()
  const app = getApp()
  const view = app.traceView
  const text = $derived(app.messages.trace)
  const words = $derived(app.messages.traceView)
  const filters = $derived(view.mode === 'list' || view.mode === 'sequence')

  function allAsText(): string {
    return shown
      .map((trace) => traceAsText(trace, explain(explainTrace(trace, app.topology), app.messages)))
      .join('\n\n')
  }
</script>

<div class="tools">
  <div class="segmented" role="group" aria-label={words.modes}>
    {#each ['list', 'sequence', 'counters', 'clients'] as const as mode (mode)}
      <button
        type="button"
        data-testid="trace-mode-{mode}"
        aria-pressed={view.mode === mode}
        onclick={() => (view.mode = mode)}
      >
        {words[mode]}
      </button>
    {/each}
  </div>
  {#if filters}
    <div class="segmented" role="group" aria-label={text.filter}>
      {#each ['all', 'redirected', 'errors'] as const as each (each)}
        <button
          type="button"
          data-testid="trace-filter-{each}"
          aria-pressed={view.only === each}
          onclick={() => (view.only = each)}
        >
          {text[each]}
        </button>
      {/each}
    </div>
    <input
      class="input"
      type="search"
      data-testid="trace-search"
      placeholder={text.search}
      title={words.searchHint}
      aria-label={text.search}
      bind:value={view.search}
    />
  {/if}
  {#if view.mode !== 'clients'}
    <p class="counters" data-testid="trace-counters">
      {#each ['commands', 'moved', 'ask', 'errors'] as const as name (name)}
        <span class={[name, { zero: counters[name] === 0 }]}>
          <b>{formatCount(counters[name])}</b>
          {#if name === 'moved' || name === 'ask'}<Term term={name} text={text.counters[name]} />{:else}{text.counters[
              name
            ]}{/if}
        </span>
      {/each}
    </p>
    <div class="actions">
      {#if filters}
        <button
          type="button"
          class="icon-button"
          data-testid="trace-export"
          disabled={shown.length === 0}
          onclick={() => (view.exporting = true)}
        >
          {words.export}
        </button>
        <CopyButton text={allAsText} label={text.copyAll} />
      {/if}
      <button
        type="button"
        class="icon-button"
        aria-label={text.clear}
        title={text.clear}
        disabled={connectionId === undefined}
        onclick={() => connectionId !== undefined && void app.traces.clear(connectionId)}
      >
        <Icon name="trash" size={14} />
      </button>
    </div>
  {/if}
</div>

<style>
  .tools {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-2);
    min-height: 41px;
    padding: 6px var(--space-3);
    border-bottom: 1px solid var(--line);
  }

  .segmented {
    flex: none;
  }

  .input {
    flex: 1;
    min-width: 60px;
    max-width: 320px;
    min-height: 28px;
    padding-block: 2px;
  }

  .actions {
    display: flex;
    flex: none;
    align-items: center;
  }

  .counters {
    display: flex;
    flex: none;
    gap: var(--space-3);
    margin-left: auto;
    color: var(--ink-soft);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  .moved b {
    color: var(--redirect);
  }

  .ask b {
    color: var(--ask);
  }

  .errors b {
    color: var(--bad);
  }

  .zero b {
    color: inherit;
  }

  @container (width < 1100px) {
    .commands,
    .errors {
      display: none;
    }
  }

  @container (width < 860px) {
    .counters {
      display: none;
    }

    .actions {
      margin-left: auto;
    }
  }
</style>
