<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import type { ConnectionInfo, KeyFilter } from '../../../src-main/contract/model.ts'
  import { formatClock } from '../../../src-main/shared/format.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { ALL_KEYS, REFRESH_INTERVALS_S } from './keys.svelte.ts'
  import { SCAN_SPEEDS } from '../../app/settings/settings.svelte.ts'
  import NewKeyDialog from './values/NewKeyDialog.svelte'
  import ValuePanel from './values/ValuePanel.svelte'
  import FilterFields from './FilterFields.svelte'
  import KeyList from './KeyList.svelte'
  import WalkStrip from './WalkStrip.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const keys = app.keys
  const text = $derived(app.messages.keys)
  const { results, opened } = $derived(keys)
  const searched = $derived(results?.filter ?? ALL_KEYS)
  let typed = $derived<KeyFilter | undefined>(searched)
  let form = $state<HTMLFormElement>()
  let isMaking = $state(false)
  /** What a new key's name begins with: the folder of the one that is open. */
  const prefix = $derived(
    opened === undefined || opened.startsWith('"') || !opened.includes(app.settings.separator)
      ? ''
      : opened.slice(0, opened.lastIndexOf(app.settings.separator) + app.settings.separator.length),
  )

  $effect(() => {
    if (keys.needsScan && app.link === 'open' && app.topology !== undefined) untrack(() => keys.scanAgain())
  })

  // The keyboard stays where its user has put it, as in a terminal or among the tabs.
  onMount(() => {
    if (opened === undefined && document.querySelector(':focus-visible, dialog[open]') === null)
      form?.querySelector('input')?.focus()
  })

  function search(event: Event) {
    event.preventDefault()
    if (typed !== undefined)
      keys.searchTyped(typed, (key) =>
        app.values.hasDraft({ ...app.connections.addressOf(connection.connectionId), key }),
      )
  }

  function focusSearch(event: KeyboardEvent) {
    if (
      !(event.ctrlKey || event.metaKey) ||
      event.key !== 'f' ||
      event.defaultPrevented ||
      document.querySelector('dialog[open], .xterm:focus-within') !== null
    )
      return
    event.preventDefault()
    form?.querySelector('input')?.select()
  }

  /** The user has made, renamed or deleted a key. */
  function replace(removed: string | undefined, added: string | undefined) {
    keys.opened = added
    void results?.note({ ...(removed !== undefined && { removed }), ...(added !== undefined && { added }) })
  }
</script>

<svelte:window onkeydown={focusSearch} />

<div class="full-column">
  <form
    role="search"
    bind:this={form}
    onsubmit={search}
    onchange={(event) => event.target instanceof HTMLSelectElement && search(event)}
  >
    <FilterFields
      filter={searched}
      isCluster={connection.kind === 'cluster'}
      testId="keys"
      recent={keys.recentPatterns}
      onchange={(filter) => (typed = filter)}
    />
    <button type="submit" class="button" data-testid="keys-search" disabled={typed === undefined}>{text.search}</button>
  </form>
  <div class="panes">
    <div class="list full-column">
      {#if results !== undefined}
        {#key results}<KeyList {connection} {results} onnew={() => (isMaking = true)} />{/key}
      {/if}
    </div>
    <div class="value">
      {#if opened === undefined}
        <EmptyState icon="key" title={text.choose} hint={text.chooseHint} />
      {:else}
        {#key opened}
          {const name = $derived(untrack(() => opened))}
          <ValuePanel
            {connection}
            {name}
            onchanged={() => void results?.noteChanged(name)}
            onrenamed={(renamed) => replace(name, renamed)}
            onduplicated={(copy) => replace(undefined, copy)}
            ongone={() => replace(name, undefined)}
          />
        {/key}
      {/if}
    </div>
  </div>
  <div class="foot">
    {#if results?.view?.progress !== undefined}
      <WalkStrip progress={results.view.progress} />
      <span class="text-note age" data-testid="keys-age">
        {text.scannedAt(formatClock(results.view.scannedAtMs).slice(0, 8))}
      </span>
      <select
        class="input"
        data-testid="keys-speed"
        aria-label={text.speed}
        title={text.speed}
        bind:value={app.settings.scanSpeed}
        onchange={() => results.load()}
      >
        {#each SCAN_SPEEDS as speed (speed)}<option value={speed}>{text.speeds[speed]}</option>{/each}
      </select>
    {/if}
    <select
      class="input last"
      data-testid="keys-auto-refresh"
      aria-label={text.autoRefresh}
      title={text.autoRefresh}
      bind:value={keys.refreshEveryS}
    >
      {#each REFRESH_INTERVALS_S as seconds (seconds)}<option value={seconds}>
          {text.refreshEvery(seconds)}
        </option>{/each}
    </select>
  </div>
</div>
{#if isMaking}
  <NewKeyDialog
    {connection}
    {prefix}
    oncreated={(name) => replace(undefined, name)}
    onclose={() => (isMaking = false)}
  />
{/if}

<style>
  form,
  .foot {
    display: flex;
    flex: none;
    align-items: start;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-3);
    background: var(--surface);
  }

  form .button {
    min-height: 32px;
  }

  .panes {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / clamp(300px, 42%, 460px) minmax(0, 1fr);
    min-height: 0;
    border-top: 1px solid var(--line);
  }

  .list {
    border-right: 1px solid var(--line);
    background: var(--surface);
  }

  .foot {
    padding-block: 6px;
    border-top: 1px solid var(--line);
  }

  .foot select {
    width: auto;
    min-height: 22px;
    padding: 0 4px;
    font-size: var(--text-small);
  }

  .last {
    margin-left: auto;
  }

  .age {
    flex: none;
  }
</style>
