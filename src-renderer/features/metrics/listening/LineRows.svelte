<script lang="ts">
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { formatClock, formatCount, formatDuration } from '../../../../src-main/shared/format.ts'
  import { visibleRows } from '../../../ui/row-window.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import type { FeedRow } from '../../../ui/line-feed.svelte.ts'

  interface Props {
    rows: readonly FeedRow[]
    label: string
    chosenId: number | undefined
    /** Gets the row, and for a gap what it says. */
    onchoose: (row: FeedRow, words: string) => void
  }
  const { rows, label, chosenId, onchoose }: Props = $props()
  const ROW_PX = 26
  const SHOWN_CHARS = 300
  const i18n = getLanguage()
  const text = $derived(i18n.messages.listening.list)
  const id = $props.id()
  let list = $state<HTMLElement>()
  let scrollTop = $state(0)
  let height = $state(0)
  /** The rows as they were when the user left the end. They stand still, although a flood pushes them out of the feed. */
  let held = $state.raw<readonly FeedRow[] | undefined>(undefined)
  const listed = $derived(held ?? rows)
  const endPx = $derived(Math.max(0, listed.length * ROW_PX - height))
  const { first, end } = $derived(visibleRows(listed.length, ROW_PX, held === undefined ? endPx : scrollTop, height))
  const inSight = $derived(listed.slice(first, end))

  $effect(() => {
    if (held !== undefined || list === undefined) return
    list.scrollTop = endPx
    scrollTop = list.scrollTop
  })

  function scrolled(event: UIEvent & { currentTarget: HTMLElement }) {
    const { scrollHeight, clientHeight, scrollTop: top } = event.currentTarget
    if (top >= scrollHeight - clientHeight - ROW_PX / 2) held = undefined
    else if (top < scrollTop) held = listed
    scrollTop = top
  }

  function wordsOf(row: FeedRow): string {
    if (row.kind === 'heard') return row.text
    if (row.kind === 'dropped') return text.droppedRow(formatCount(row.count))
    return row.kind === 'back'
      ? text.back(formatDuration(row.lastedMs ?? 0))
      : row.kind === 'moved'
        ? text.moved
        : text.lost(i18n.messages.render(row.reason ?? ''))
  }

  function choose(row: FeedRow) {
    onchoose(row, wordsOf(row))
  }

  function move(event: KeyboardEvent) {
    const page = Math.floor(height / ROW_PX)
    const step = { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page, Home: -Infinity, End: Infinity }[event.key]
    if (step === undefined) return
    event.preventDefault()
    const from = listed.findIndex((row) => row.id === chosenId)
    const at = Math.max(0, Math.min(listed.length - 1, (from === -1 ? listed.length : from) + step))
    choose(listed[at]!)
    list!.scrollTop = Math.min(at * ROW_PX, Math.max(list!.scrollTop, (at + 1) * ROW_PX - height))
  }
</script>

<div class="frame">
  <div
    class="list"
    role="listbox"
    tabindex="0"
    aria-label={label}
    aria-activedescendant={inSight.some((row) => row.id === chosenId) ? `${id}-${chosenId}` : undefined}
    bind:this={list}
    bind:clientHeight={height}
    onscroll={scrolled}
    onkeydown={move}
  >
    <div role="presentation" style:height="{listed.length * ROW_PX}px" style:padding-top="{first * ROW_PX}px">
      {#each inSight as row, at (at)}
        <!-- The list has the focus and takes the keys. -->
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_interactive_supports_focus -->
        <div
          id="{id}-{row.id}"
          class="row {row.kind}"
          role="option"
          aria-selected={row.id === chosenId}
          aria-posinset={first + at + 1}
          aria-setsize={listed.length}
          data-testid="line-{row.kind}"
          style:height="{ROW_PX}px"
          onclick={() => choose(row)}
        >
          {#if row.kind !== 'dropped'}
            <span class="time mono">{formatClock(row.atMs)}</span>
            <span class="node" title="{row.node.host}:{row.node.port}"><NodeTag node={row.node} /></span>
            <span class="source mono truncate">
              {(row.kind === 'heard' ? row.source : row.names.join(' ')).slice(0, SHOWN_CHARS)}
            </span>
          {/if}
          <span class={['text truncate', { mono: row.kind === 'heard' }]}>{wordsOf(row).slice(0, SHOWN_CHARS)}</span>
        </div>
      {/each}
    </div>
  </div>
  {#if held !== undefined}<button
      type="button"
      class="button"
      data-testid="lines-end"
      onclick={() => (held = undefined)}
    >
      ↓ {text.toEnd}
    </button>{/if}
</div>

<style>
  .frame {
    position: relative;
    container-type: inline-size;
    height: 100%;
  }

  .list {
    position: absolute;
    inset: 0;
    overflow: hidden auto;
    overflow-anchor: none;
    outline-offset: -2px;
  }

  .row {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    padding: 0 var(--space-3);
    overflow: hidden;
    font-size: var(--text-small);
    cursor: default;
  }

  .row:hover {
    background: var(--surface-hover);
  }

  .row:not(.heard) {
    background: var(--warn-soft);
  }

  .row.row[aria-selected='true'] {
    background: var(--accent-soft);
  }

  .time,
  .source {
    flex: none;
    color: var(--ink-soft);
  }

  .source {
    width: min(23%, 170px);
  }

  .text {
    flex: 1;
  }

  .node {
    display: flex;
    flex: none;
  }

  /* Where room is short, the shard's badge stands for the node. */
  @container (max-width: 680px) {
    .node {
      width: 22px;
      overflow: hidden;
    }

    .node > :global(*) {
      flex: none;
    }

    .row {
      gap: var(--space-2);
    }

    .row:not(.heard) .source {
      width: auto;
      max-width: 20%;
    }
  }

  .button {
    position: absolute;
    right: var(--space-4);
    bottom: var(--space-3);
    box-shadow: var(--shadow-small);
  }
</style>
