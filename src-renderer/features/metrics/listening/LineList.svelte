<script lang="ts">
  import { untrack } from 'svelte'
  import type { LineBatch } from '../../../../src-main/contract/listening.ts'
  import EmptyState from '../../../ui/EmptyState.svelte'
  import Icon from '../../../ui/Icon.svelte'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { formatBytes, formatClock, formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import type { FeedRow, LineFeed } from '../../../ui/line-feed.svelte.ts'
  import LineRows from './LineRows.svelte'

  interface Props {
    feed: LineFeed<LineBatch>
    label: string
    emptyTitle: string
    emptyHint: string
    onfilter?: () => void
    onclear: () => void
    onsave: () => void
  }
  const { feed, label, emptyTitle, emptyHint, onfilter, onclear, onsave }: Props = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.listening.list)
  const shown = $derived(feed.fitting)
  const listId = $derived(feed.news?.listId)
  const waitingCount = $derived(feed.isPaused ? (feed.news?.waitingCount ?? 0) : 0)
  let picked = $state.raw<
    { readonly listId: string | undefined; readonly row: FeedRow; readonly words: string } | undefined
  >(undefined)
  const chosen = $derived(picked?.listId === listId ? picked : undefined)

  $effect(() => {
    const watched = feed
    return untrack(() => watched.watch())
  })

  function filterBy(filter: string) {
    feed.filter = filter
    onfilter?.()
  }
</script>

<section aria-label={label} data-testid="lines">
  <div class="tools">
    <input
      class="input"
      type="search"
      data-testid="lines-filter"
      aria-label={text.filter}
      placeholder={text.filter}
      maxlength="200"
      spellcheck="false"
      autocomplete="off"
      bind:value={() => feed.filter, filterBy}
    />
    <span class="counts" data-testid="lines-counts">
      {text.count(formatCount(shown.filter(({ kind }) => kind === 'heard').length))}
      {#if waitingCount > 0}· {text.waiting(formatCount(waitingCount))}{/if}
      {#if feed.droppedCount > 0}· <span class="warn">{text.dropped(formatCount(feed.droppedCount))}</span>{/if}
    </span>
    <button
      type="button"
      class="icon-button"
      data-testid="lines-pause"
      onclick={() => (feed.isPaused = !feed.isPaused)}
    >
      <Icon name={feed.isPaused ? 'play' : 'pause'} />{feed.isPaused ? text.resume : text.pause}
    </button>
    <button
      type="button"
      class="icon-button"
      data-testid="lines-clear"
      disabled={feed.rows.length === 0}
      onclick={onclear}
    >
      <Icon name="trash" />{text.clear}
    </button>
    <button
      type="button"
      class="icon-button"
      data-testid="lines-save"
      aria-label={text.save}
      disabled={feed.rows.length === 0}
      onclick={onsave}
    >
      <Icon name="disk" />CSV
    </button>
  </div>
  {#if shown.length > 0}
    {#key `${listId} ${feed.filter}`}
      <LineRows
        rows={shown}
        {label}
        chosenId={chosen?.row.id}
        onchoose={(row, words) => (picked = { listId, row, words })}
      />
    {/key}
  {:else if feed.filter.trim() !== ''}
    <EmptyState icon="search" title={text.noMatch} />
  {:else}
    <EmptyState icon="list" title={emptyTitle} hint={emptyHint} />
  {/if}
  {#if chosen !== undefined}
    {const { row, words } = $derived(chosen)}
    <div class="detail" data-testid="line-detail">
      <div class="facts">
        {#if row.kind !== 'dropped'}
          <span class="mono">{formatClock(row.atMs)}</span>
          <NodeTag node={row.node} />
        {/if}
        {#if row.kind === 'heard'}<span class={{ warn: row.isCut }}>
            {row.isCut ? text.cut(formatBytes(row.sizeBytes)) : formatBytes(row.sizeBytes)}
          </span>{/if}
        <button
          type="button"
          class="icon-button"
          aria-label={i18n.messages.app.close}
          onclick={() => (picked = undefined)}
        >
          <Icon name="close" />
        </button>
      </div>
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="whole mono" role="group" aria-label={text.detail} tabindex="0">
        {#if row.kind !== 'dropped'}<p class="text-soft">
            {row.kind === 'heard' ? row.source : row.names.join(' ')}
          </p>{/if}
        <p data-testid="line-whole">{words}</p>
      </div>
    </div>
  {/if}
</section>

<style>
  section {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    min-width: 0;
    min-height: 0;
  }

  .tools,
  .facts {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-3);
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .tools {
    border-bottom: 1px solid var(--line);
  }

  .input {
    flex: 1 1 90px;
    max-width: 240px;
    min-width: 90px;
    color: var(--ink);
  }

  .counts {
    flex: 1 1 auto;
  }

  .icon-button:disabled {
    cursor: default;
    opacity: 0.5;
  }

  .warn {
    color: var(--warn);
  }

  .detail {
    border-top: 1px solid var(--line);
    background: var(--surface-sunken);
  }

  .facts {
    gap: var(--space-3);
    padding-block: 2px;
  }

  .facts .icon-button {
    margin-left: auto;
  }

  .whole {
    height: 110px;
    padding: 0 var(--space-3) var(--space-2);
    overflow-y: auto;
    outline-offset: -2px;
    word-break: break-all;
  }

  .whole p {
    overflow: hidden;
    white-space: pre-wrap;
  }
</style>
