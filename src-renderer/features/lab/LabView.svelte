<script lang="ts">
  import EmptyState from '../../ui/EmptyState.svelte'
  import Icon from '../../ui/Icon.svelte'
  import PageSwitch from '../../ui/PageSwitch.svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import type { LabPage } from './lab.svelte.ts'
  import SchemesView from './schemes/SchemesView.svelte'
  import CommandLines from './CommandLines.svelte'
  import LookupView from './LookupView.svelte'
  import NamesForSlot from './NamesForSlot.svelte'
  import RedirectLab from './RedirectLab.svelte'
  import TagSkewView from './TagSkewView.svelte'
  import { startSandbox } from '../sandbox/sandbox-actions.ts'

  const app = getApp()
  const text = $derived(app.messages.lab)
  const connection = $derived(app.connections.selected)
  /** The connection, if it is not to a cluster. Such a server has no slots, so the lab can only show what they would be. */
  const plain = $derived(
    connection !== undefined && connection.kind !== 'cluster' && connection.status !== 'connecting'
      ? connection
      : undefined,
  )
  const PAGES: readonly LabPage[] = ['keys', 'line', 'names', 'skew', 'redirects', 'schemes']
</script>

{#snippet start()}
  <button type="button" class="button" disabled={app.sandboxes.starting} onclick={() => void startSandbox(app)}>
    <Icon name="play" size={14} />{app.messages.rail.start}
  </button>
{/snippet}

<PageSwitch
  label={text.label}
  pages={PAGES}
  names={text.pages}
  selected={app.lab.page}
  testId="lab-page"
  onselect={(page) => (app.lab.page = page)}
>
  {#snippet note()}
    {#if plain !== undefined && app.lab.page !== 'redirects' && app.lab.page !== 'schemes'}<p
        class="plain"
        data-testid="lab-plain"
      >
        <Icon name="question" size={14} />{app.messages.withoutCluster.lab(plain.name)}
      </p>{/if}
  {/snippet}
  {#if app.lab.page === 'keys'}
    <LookupView />
  {:else if app.lab.page === 'names'}
    <NamesForSlot />
  {:else if app.lab.page === 'skew'}
    <TagSkewView />
  {:else if app.lab.page === 'schemes'}
    <SchemesView />
  {:else if connection === undefined}
    <EmptyState icon="plug" title={text.needsConnection} hint={text.needsConnectionHint}>{@render start()}</EmptyState>
  {:else if app.lab.page === 'line'}
    <CommandLines {connection} />
  {:else if plain !== undefined}
    <EmptyState
      icon="trace"
      title={app.messages.withoutCluster.redirectsTitle}
      hint={app.messages.withoutCluster.redirects}
    >
      {@render start()}
    </EmptyState>
  {:else}
    <RedirectLab {connection} />
  {/if}
</PageSwitch>

<style>
  .plain {
    display: flex;
    flex: none;
    gap: var(--space-2);
    align-items: center;
    justify-content: center;
    padding: 6px var(--space-4);
    background: var(--redirect-soft);
    color: var(--redirect);
    text-wrap: pretty;
  }
</style>
