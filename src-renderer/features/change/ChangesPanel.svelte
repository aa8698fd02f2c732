<script lang="ts">
  import { untrack } from 'svelte'
  import EmptyState from '../../ui/EmptyState.svelte'
  import { historyOf } from './change-history.ts'
  import { formatClock } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getConnections } from '../connect/connections.svelte.ts'
  import ChangeRecord from './ChangeRecord.svelte'
  import { getChanges } from './changes.svelte.ts'

  const changes = getChanges()
  const i18n = getLanguage()
  const connections = getConnections()
  const text = $derived(i18n.messages.changes)
  const connection = $derived(connections.selected)
  const connectionId = $derived(connection?.connectionId)
  const entries = $derived(connection === undefined ? [] : historyOf(changes.of(connection.connectionId)))
  const shown = $derived(
    entries.find(
      ({ id, changeId }) => id === changes.shownId || (changeId !== undefined && changeId === changes.shownId),
    ) ?? entries[0],
  )

  // Shells may have changed the cluster, too.
  $effect(() => {
    const id = connectionId
    if (id !== undefined) untrack(() => void changes.load(id))
  })

  function when(atMs: number): string {
    const [date, today] = [new Date(atMs), new Date()]
    return date.toDateString() === today.toDateString()
      ? formatClock(atMs).slice(0, 8)
      : `${date.toLocaleDateString(i18n.tag)} ${formatClock(atMs).slice(0, 5)}`
  }
</script>

<!-- Changes of the selected cluster: those from here, and those that trib made in a shell. -->
<div class="panel" data-testid="changes-panel">
  {#if connection === undefined || shown === undefined}
    <EmptyState icon="clock" title={text.history.none} hint={text.history.noneHint} />
  {:else}
    <ul>
      {#each entries as entry (entry.id)}
        <li>
          <button
            type="button"
            data-testid="change-entry"
            data-state={entry.state}
            aria-current={entry === shown ? 'true' : undefined}
            onclick={() => (changes.shownId = entry.id)}
          >
            <strong class="truncate">{text.titles[entry.kind] ?? entry.kind}</strong>
            <span class="state {entry.state}">{text.history.state[entry.state]}</span>
            <small>{when(entry.startedAtMs)}</small>
          </button>
        </li>
      {/each}
    </ul>
    {#key shown.id}<ChangeRecord entry={shown} {connection} />{/key}
  {/if}
</div>

<style>
  .panel {
    display: flex;
    height: 100%;
    min-height: 0;
  }

  ul {
    flex: none;
    width: 250px;
    padding: var(--space-2);
    border-right: 1px solid var(--line);
    overflow: auto;
  }

  button {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 var(--space-2);
    width: 100%;
    padding: 5px 8px;
    border: 0;
    border-radius: var(--radius);
    background: none;
    text-align: left;
    cursor: pointer;
  }

  button:hover {
    background: var(--surface-hover);
  }

  [aria-current='true'],
  [aria-current='true']:hover {
    background: var(--accent-soft);
  }

  small,
  .state {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .unfinished,
  .failed {
    color: var(--bad);
    font-weight: 600;
  }

  .running {
    color: var(--accent-strong);
    font-weight: 600;
  }
</style>
