<script lang="ts">
  import { untrack } from 'svelte'
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import Failure from '../../ui/Failure.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { below } from '../../ui/opens-menu.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import type { KeyResults } from './key-results.svelte.ts'
  import { ARRANGEMENTS } from './keys.svelte.ts'
  import ExactName from './ExactName.svelte'
  import { jobEntries, sortEntries } from './key-menu.ts'
  import KeyRows from './KeyRows.svelte'
  import OtherDatabases from './OtherDatabases.svelte'
  import SelectedKeys from './SelectedKeys.svelte'

  const { connection, results, onnew }: { connection: ConnectionInfo; results: KeyResults; onnew: () => void } =
    $props()
  const TICK_MS = 100
  const TICKS_A_LOAD = 3
  /** Keys expire and slots move while the list stands still. */
  const TICKS_A_REFRESH = 30
  const app = getApp()
  const keys = app.keys
  const text = $derived(app.messages.keys)
  const { view, filter } = $derived(results)
  const isFiltered = $derived(filter.pattern !== '' || (filter.type ?? filter.expiry ?? filter.slots) !== undefined)
  const isPartial = $derived(view?.progress?.isComplete === false)
  const count = $derived(
    view && (view.state === 'ended' && isPartial ? text.atLeast : text.counts[view.state])(formatCount(view.keyCount)),
  )

  async function selectAllOrNone(box: HTMLInputElement) {
    if (results.selected.size > 0) results.selected.clear()
    else await results.selectAll()
    box.checked = results.selected.size > 0
  }

  $effect(() => {
    const { separator } = keys
    untrack(() => void results.arrange(separator))
  })

  $effect(() => {
    const { sortedBy } = keys
    untrack(() => void results.sort(sortedBy))
  })

  $effect(() => {
    if (keys.refreshEveryS === 0) return
    const timer = setInterval(() => document.hidden || void results.rescan(), 1000 * keys.refreshEveryS)
    return () => clearInterval(timer)
  })

  $effect(() => {
    let ticks = 0
    const timer = setInterval(() => {
      if (document.hidden || results.failure !== undefined) return
      const isDue = ++ticks % TICKS_A_REFRESH === 0
      const isGrowing =
        results.view?.state === 'scanning' || results.view?.ranking?.isMeasuring || results.busyCount > 0
      if (isDue || (isGrowing && ticks % TICKS_A_LOAD === 0)) void results.load()
      void results.readFacts(isDue)
    }, TICK_MS)
    return () => clearInterval(timer)
  })
</script>

<div class="head">
  <input
    type="checkbox"
    data-testid="keys-select-all"
    aria-label={text.selectAll}
    title={text.selectAll}
    disabled={!view?.keyCount}
    checked={results.selected.size > 0}
    onchange={({ currentTarget }) => selectAllOrNone(currentTarget)}
    indeterminate={results.selected.size > 0 && results.selected.size < (view?.keyCount ?? 0)}
  />
  <strong data-testid="keys-count" data-state={view?.state}>{count ?? ''}</strong>
  <div class="segmented" role="group" aria-label={text.arrangement}>
    {#each ARRANGEMENTS as each (each)}
      <button
        type="button"
        data-testid="keys-{each}"
        aria-pressed={(keys.sortedBy === undefined ? keys.arrangement : 'flat') === each}
        onclick={() => keys.arrange(each)}
      >
        {text[each]}
      </button>
    {/each}
  </div>
  <button
    type="button"
    class="icon-button"
    data-testid="keys-sort"
    aria-haspopup="menu"
    aria-label={text.sort}
    title={text.sort}
    onclick={({ currentTarget }) =>
      app.menu.open({ label: text.sort, entries: sortEntries(app), at: below(currentTarget), opener: currentTarget })}
  >
    <Icon name="sort" />
  </button>
  {#if view?.state === 'scanning'}
    <button
      type="button"
      class="icon-button"
      data-testid="keys-pause"
      aria-label={text.pause}
      title={text.pause}
      onclick={() => results.pause(true)}
    >
      <Icon name="pause" />
    </button>
  {:else}
    <button
      type="button"
      class="icon-button"
      data-testid="keys-refresh"
      aria-label={text.refresh}
      title={text.refresh}
      onclick={() => keys.refresh()}
    >
      <Icon name="restart" />
    </button>
  {/if}
  <button
    type="button"
    class="icon-button"
    data-testid="keys-new"
    aria-label={text.newKey}
    title={connection.readOnly ? text.readOnly : text.newKey}
    disabled={connection.readOnly}
    onclick={onnew}
  >
    <Icon name="plus" />
  </button>
  <button
    type="button"
    class="icon-button"
    data-testid="keys-bulk"
    aria-haspopup="menu"
    aria-label={text.bulk}
    title={text.bulk}
    onclick={({ currentTarget }) =>
      app.menu.open({
        label: results.selected.size > 0 ? text.bulkBeyondSelected : text.bulk,
        entries: jobEntries(app, connection, filter),
        at: below(currentTarget),
        opener: currentTarget,
      })}
  >
    <Icon name="more" />
  </button>
</div>
{#if view?.state === 'paused'}
  <p class="note">
    {text.paused}<button type="button" class="button" data-testid="keys-resume" onclick={() => results.pause(false)}>
      {text.loadAll}
    </button>
  </p>
{:else if view?.state === 'full'}
  <p class="note">{text.full}</p>
{/if}
{#if view?.ranking !== undefined}
  {const { by, isMeasuring, unknownCount } = $derived(view.ranking)}
  <p
    class={['note', { plain: unknownCount === 0 }]}
    role="status"
    data-testid="keys-sorted"
    data-measuring={isMeasuring}
  >
    {text.sorts[by]}
    {#if isMeasuring}· {text.measured(formatCount(view.rowCount))}{/if}
    {#if unknownCount > 0}· {text.notMeasured(formatCount(unknownCount))}{/if}
  </p>
{/if}
<ExactName {results} />
<div class="body">
  {#if results.failure !== undefined}
    <div class="failure"><Failure failure={results.failure} /></div>
  {:else if view !== undefined && view.keyCount > 0}
    <KeyRows {connection} {results} />
  {:else if view?.state === 'ended' && view.progress === undefined}
    <EmptyState icon="search" title={text.noSuchName}>
      <button type="button" class="button" data-testid="keys-search-inside" onclick={() => keys.searchInside(filter)}>
        {text.searchInside}
      </button>
    </EmptyState>
  {:else if view?.state === 'ended' && !isPartial}
    {#if isFiltered}<EmptyState icon="search" title={text.noMatch} hint={text.noMatchHint} />{:else}<EmptyState
        icon="key"
        title={text.none}
        hint={text.noneHint}
      >
        <OtherDatabases address={results.address} words="elsewhere" />
      </EmptyState>{/if}
  {:else if view !== undefined}
    <EmptyState icon="search" title={text.noneYet} />
  {/if}
</div>
<SelectedKeys {connection} {results} />

<style>
  .head,
  .note {
    display: flex;
    flex: none;
    align-items: center;
    gap: 2px;
    padding: 6px var(--space-2) 6px var(--space-3);
    border-bottom: 1px solid var(--line);
  }

  strong {
    flex: 1;
    font-weight: 600;
    font-variant-numeric: tabular-nums;
  }

  .head {
    container-type: inline-size;
  }

  /* Two small lines fit beside the buttons. Cut short, "so far" would go, and a part would read like the whole. */
  @container (width < 420px) {
    strong {
      font-size: var(--text-small);
      line-height: 1.1;
    }
  }

  .icon-button:disabled {
    cursor: default;
    opacity: 0.5;
  }

  .note {
    justify-content: space-between;
    gap: var(--space-2);
    background: var(--warn-soft);
    font-size: var(--text-small);
  }

  .note.plain {
    background: var(--surface-sunken);
  }

  .head input {
    flex: none;
    margin: 0 6px 0 0;
    accent-color: var(--accent);
  }

  .body {
    flex: 1;
    min-height: 0;
  }

  .failure {
    padding: var(--space-3);
  }
</style>
