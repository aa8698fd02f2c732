<script lang="ts">
  import type { Timeline } from '../../../src-main/contract/evidence.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import DataTable from '../../ui/DataTable.svelte'
  import HealthMark from '../../ui/HealthMark.svelte'
  import ShowMore from './ShowMore.svelte'

  const { timeline }: { timeline: Timeline } = $props()
  const i18n = getLanguage()
  const { logTimeline: text, render } = $derived(i18n.messages)
  const OUTCOMES = {
    completed: { tone: 'ok', shape: 'check' },
    failed: { tone: 'bad', shape: 'cross' },
    unknown: { tone: 'muted', shape: 'question' },
  } as const
  let chosen = $state<number | undefined>(undefined)
  let search = $state('')
  let showsLines = $state(false)
  const failovers = $derived(
    [...timeline.failovers.entries()].reverse().filter(([index]) => index === (chosen ?? index)),
  )
  const entries = $derived(
    timeline.entries.filter(
      ({ failover, time, node, text: event, line }) =>
        failover === (chosen ?? failover) &&
        `${time} ${node} ${render(event)} ${line}`.toLowerCase().includes(search.toLowerCase()),
    ),
  )
</script>

<div class="stack-4 wrap-anywhere">
  <h2>{text.failovers(timeline.failovers.length)}</h2>
  <ShowMore items={failovers} firstCount={3}>
    {#snippet children(shown)}
      {#each shown as [index, { outcome, time, summary, explanation }] (index)}
        <article class="stack-1" data-testid="failover">
          <div class="flex-row">
            <HealthMark {...OUTCOMES[outcome]} />
            <code class="text-note flex-fill">{time}</code>
            <button
              type="button"
              class="icon-button"
              aria-pressed={chosen === index}
              onclick={() => (chosen = chosen === index ? undefined : index)}
            >
              {text.onlyThis}
            </button>
          </div>
          <h3 class="text-body">{render(summary)}</h3>
          {#each explanation as sentence, at (at)}<p class="text-soft">{render(sentence)}</p>{/each}
        </article>
      {/each}
    {/snippet}
  </ShowMore>
  {#each timeline.notes as note, index (index)}<p class="text-note">{render(note)}</p>{/each}
  <div class="flex-row flex-wrap">
    <h3 class="eyebrow flex-fill" aria-live="polite">{text.events(entries.length)}</h3>
    <label class="flex-row-tight text-soft"><input type="checkbox" bind:checked={showsLines} />{text.showLines}</label>
    <input class="input" type="search" aria-label={text.search} placeholder={text.search} bind:value={search} />
  </div>
  <ShowMore items={entries} firstCount={200}>
    {#snippet children(shown)}
      <DataTable>
        <thead>
          <tr><th>{text.time}</th><th>{i18n.messages.topology.columns.node}</th><th class="event">{text.event}</th></tr>
        </thead>
        <tbody>
          {#each shown as entry (entry)}
            <tr data-testid="log-event">
              <td class={['mono no-wrap text-soft', { failover: entry.failover !== undefined }]}>{entry.time}</td>
              <td class="mono">{entry.node}</td>
              <td>
                {render(entry.text)}
                {#if entry.count > 1}<b class="no-wrap">×{formatCount(entry.count)}</b>{/if}
                {#if showsLines}<p class="mono text-soft">{entry.line}</p>{/if}
              </td>
            </tr>
          {/each}
        </tbody>
      </DataTable>
    {/snippet}
  </ShowMore>
</div>

<style>
  article {
    padding: var(--space-2) var(--space-4) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
  }

  .input {
    width: 220px;
  }

  .event {
    width: 56%;
  }

  td {
    vertical-align: baseline;
  }

  .failover {
    box-shadow: inset 2px 0 var(--accent);
  }
</style>
