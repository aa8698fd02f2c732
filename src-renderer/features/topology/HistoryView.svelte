<script lang="ts">
  import { untrack } from 'svelte'
  import EmptyState from '../../ui/EmptyState.svelte'
  import { changeText, nothingChangedText } from '../change/change-words.ts'
  import { formatClock, formatDuration } from '../../../src-main/shared/format.ts'
  import { kindOfChange } from './time-line.ts'
  import { getLayout } from '../../app/layout.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getConnections } from '../connect/connections.svelte.ts'
  import MarkShape from './MarkShape.svelte'
  import { getTimeLine } from './time-line.svelte.ts'

  const { connectionId }: { connectionId: string } = $props()
  const i18n = getLanguage()
  const connections = getConnections()
  const timeLine = getTimeLine()
  const layout = getLayout()
  const text = $derived(i18n.messages.timeLine)
  const nothing = $derived(nothingChangedText(connections.selected?.kind, i18n.messages))
  const CHANGES_SHOWN = 12
  const entries = $derived(timeLine.of(connectionId).entries)
  const rows = $derived(
    entries
      .map((entry, index) => ({
        entry,
        sinceMs: index === 0 ? undefined : entry.atMs - (entries[index - 1]?.atMs ?? entry.atMs),
      }))
      .toReversed(),
  )
  const shownId = $derived(timeLine.shownEntry(connectionId)?.id)

  $effect(() => {
    const asked = connectionId
    untrack(() => void timeLine.load(asked))
  })

  async function show(entryId: number) {
    await timeLine.choose(connectionId, entryId)
  }
</script>

<div class="scroll" data-testid="history">
  {#if entries.length <= 1}
    <EmptyState icon="trace" title={text.label} hint={nothing} />
  {:else}
    <p class="lead">{text.historyLead}</p>
    <ol reversed>
      {#each rows as { entry, sinceMs } (entry.id)}
        <li class={{ shown: entry.id === shownId }} data-testid="history-entry">
          <button type="button" class="moment" aria-pressed={entry.id === shownId} onclick={() => show(entry.id)}>
            <b>{formatClock(entry.atMs)}</b>
            <small class="text-note">{sinceMs === undefined ? '' : text.after(formatDuration(sinceMs))}</small>
          </button>
          <ul>
            {#if entry.changes.length === 0}<li>{text.opened}</li>{/if}
            {#each entry.changes.slice(0, CHANGES_SHOWN) as change, index (index)}
              <li data-kind={change.kind}>
                <MarkShape kind={kindOfChange(change)} /><span>{changeText(change, i18n.messages)}</span>
              </li>
            {/each}
            {#if entry.changes.length > CHANGES_SHOWN || entry.moreChanges > 0}
              <li>
                {text.more(entry.changes.length - Math.min(CHANGES_SHOWN, entry.changes.length) + entry.moreChanges)}
              </li>
            {/if}
          </ul>
          <button
            type="button"
            class="icon-button"
            onclick={() => void show(entry.id).then(() => layout.chooseTopologyMode('graph'))}
          >
            {text.showGraph}
          </button>
        </li>
      {/each}
    </ol>
  {/if}
</div>

<style>
  .scroll {
    flex: 1;
    min-height: 0;
    padding: 0 var(--space-4) var(--space-3);
    overflow: auto;
  }

  .lead {
    padding-bottom: var(--space-2);
    color: var(--ink-soft);
  }

  ol {
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  ol > li {
    display: grid;
    grid-template-columns: 132px minmax(0, 1fr) auto;
    gap: var(--space-3);
    align-items: start;
    padding: 8px var(--space-3);
    border-left: 3px solid transparent;
  }

  ol > li:not(:first-child) {
    border-top: 1px solid var(--line);
  }

  ol > .shown {
    border-left-color: var(--accent);
    background: var(--accent-soft);
  }

  .moment {
    display: grid;
    padding: 3px 0;
    border: 0;
    background: none;
    text-align: left;
    cursor: pointer;
  }

  .moment b {
    font-family: var(--mono);
    font-size: var(--text-small);
    font-weight: 600;
  }

  ul {
    display: grid;
    gap: 4px;
    padding: 3px 0;
  }

  ul li {
    display: flex;
    gap: 8px;
    align-items: baseline;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  @container (width < 600px) {
    ol > li {
      grid-template-columns: minmax(0, 1fr) auto;
      gap: 0;
    }

    ul {
      grid-area: 2 / 1 / auto / -1;
    }
  }
</style>
