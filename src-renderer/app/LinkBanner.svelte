<script lang="ts">
  import { getApp } from './app-state.svelte.ts'
  import Icon from '../ui/Icon.svelte'

  const app = getApp()
  const text = $derived(app.messages.app)
</script>

{#if app.link === 'offline' || app.link === 'refused'}
  <div role="alert" class={{ refused: app.link === 'refused' }} data-testid="link-banner">
    <Icon name="alert" />
    <strong>{app.link === 'offline' ? text.offline : text.refused}</strong>
    <span>{app.link === 'offline' ? text.offlineHint : text.refusedHint}</span>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px var(--space-2);
    padding: 6px var(--space-4);
    background: var(--warn-soft);
    color: var(--warn);
  }

  .refused {
    background: var(--bad-soft);
    color: var(--bad);
  }

  span {
    color: var(--ink-soft);
  }
</style>
