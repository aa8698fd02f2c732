<script lang="ts">
  import type { Topology } from '../../../src-main/contract/model.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import Icon from '../../ui/Icon.svelte'
  import DataTable from '../../ui/DataTable.svelte'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { doesNotLearn } from './redirected-applications.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getConnections } from '../connect/connections.svelte.ts'
  import RedirectRow from './RedirectRow.svelte'
  import { getClientRedirects } from './client-redirects.svelte.ts'

  const { connectionId, topology }: { connectionId: string; topology: Topology | undefined } = $props()
  const i18n = getLanguage()
  const clientRedirects = getClientRedirects()
  const connections = getConnections()
  const text = $derived(i18n.messages.traceView)
  const record = $derived(clientRedirects.of(connectionId))
  const isSandbox = $derived(
    connections.list.find((connection) => connection.connectionId === connectionId)?.sandboxId !== undefined,
  )
  const SHOWN = 60
  const newest = $derived(record?.redirects.slice(-SHOWN).toReversed() ?? [])
  const first = $derived(topology?.nodes[0])
  const deaf = $derived(record?.totals.applications.filter(doesNotLearn) ?? [])
</script>

{#if record === undefined || record.source !== 'embedded'}
  {#if record === undefined && isSandbox}
    <EmptyState icon="plug" title={text.watchTitle} hint={text.watchHint}>
      <button
        type="button"
        class="button primary"
        data-testid="watch-clients"
        onclick={() => void clientRedirects.watch(connectionId)}
      >
        <Icon name="play" size={14} />{text.watch}
      </button>
    </EmptyState>
  {:else}
    <EmptyState icon="plug" title={text.realServer} hint={text.realServerHint} />
  {/if}
{:else}
  <div class="panel" data-testid="client-redirects">
    <header>
      {#if record.isWatched}
        <span class="live"><i></i>{text.watching}</span>
        <button type="button" class="icon-button" onclick={() => void clientRedirects.unwatch(connectionId)}>
          {text.stopWatching}
        </button>
      {:else}
        <button
          type="button"
          class="icon-button"
          data-testid="watch-clients"
          onclick={() => void clientRedirects.watch(connectionId)}
        >
          <Icon name="play" size={14} />{text.watch}
        </button>
      {/if}
      <button
        type="button"
        class="icon-button"
        aria-label={i18n.messages.trace.clear}
        title={i18n.messages.trace.clear}
        onclick={() => void clientRedirects.clear(connectionId)}
      >
        <Icon name="trash" size={14} />
      </button>
      {#if record.totals.dropped > 0}<span class="lost" role="status">
          {text.lost(formatCount(record.totals.dropped))}
        </span>{/if}
      {#if record.notShownCount > 0}<span class="note" role="status">
          {text.notShown(formatCount(record.notShownCount))}
        </span>{/if}
    </header>
    {#if record.totals.redirects === 0}
      <EmptyState
        icon="plug"
        title={text.noneYet}
        hint={text.noneYetHint(first === undefined ? '' : displayAddress(first))}
      />
    {:else}
      <div class="columns">
        <!-- Focusable, so that the keyboard can scroll it. -->
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div class="applications" role="region" tabindex="0" aria-label={text.clients}>
          <DataTable padding="4px 5px" data-testid="redirected-applications">
            <thead>
              <tr>
                <th>{text.application}</th><th class="number">{text.connections}</th><th class="number">MOVED</th><th
                  class="number"
                >
                  ASK
                </th><th class="number">{text.refused}</th>
                <th class="number" title={text.repeatedHint}>{text.repeated}</th>
              </tr>
            </thead>
            <tbody>
              {#each record.totals.applications as application (application.label)}
                <tr>
                  <td class="label truncate" title={application.label}>{application.label}</td>
                  <td class="number">{formatCount(application.connections)}</td>
                  <td class="number moved">{formatCount(application.moved)}</td>
                  <td class="number ask">{formatCount(application.ask)}</td>
                  <td class="number">{formatCount(application.refused)}</td>
                  <td class={['number', { warn: doesNotLearn(application) }]}>{formatCount(application.repeated)}</td>
                </tr>
              {/each}
            </tbody>
          </DataTable>
          {#each deaf as application (application.label)}
            <p class="advice" data-testid="does-not-learn">
              <Icon name="alert" size={14} />{text.doesNotLearn(application.label)}
            </p>
          {/each}
        </div>
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <div class="newest" role="region" tabindex="0" aria-label={text.newest}>
          <ol>
            {#each newest as redirect (redirect.id)}<RedirectRow {redirect} {topology} />{/each}
          </ol>
        </div>
      </div>
    {/if}
  </div>
{/if}

<style>
  .panel {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
  }

  header {
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-2);
    padding: 4px var(--space-3);
    border-bottom: 1px solid var(--line);
    font-size: var(--text-small);
  }

  .live {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    color: var(--ok);
    font-weight: 600;
  }

  .live i {
    width: 8px;
    height: 8px;
    border-radius: 50%;
    background: var(--ok);
  }

  .lost {
    color: var(--warn);
  }

  .note {
    color: var(--ink-soft);
  }

  .columns {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(450px, 1fr) minmax(0, 1.2fr);
    min-height: 0;
  }

  .applications {
    padding: var(--space-2) var(--space-3);
    border-right: 1px solid var(--line);
    overflow: auto;
  }

  .newest {
    container-type: inline-size;
    overflow: auto;
  }

  @container (width < 760px) {
    .columns {
      grid-template-columns: 1fr;
      overflow: auto;
    }
  }

  th {
    white-space: nowrap;
  }

  .label {
    max-width: 140px;
    font-weight: 600;
  }

  /* A long heading takes two lines rather than the numbers' room. */
  th:last-child {
    white-space: normal;
  }

  .moved {
    color: var(--redirect);
  }

  .ask {
    color: var(--ask);
  }

  .warn {
    color: var(--warn);
    font-weight: 600;
  }

  .advice {
    display: flex;
    gap: 6px;
    margin-top: var(--space-2);
    padding: 6px 10px;
    border-radius: var(--radius);
    background: var(--warn-soft);
    color: var(--warn);
  }
</style>
