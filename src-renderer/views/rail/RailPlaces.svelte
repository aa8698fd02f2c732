<script lang="ts">
  import Icon from '../../components/Icon.svelte'
  import { getApp } from '../../state/app.svelte.ts'
  import { PALETTE_KEYS } from '../palette/shortcuts.ts'

  const app = getApp()
  const text = $derived(app.messages.top)
</script>

<div class="places">
  <button type="button" class="palette" aria-label={text.palette} onclick={() => (app.layout.dialog = 'palette')}>
    <Icon name="search" size={14} /><span class="truncate">{text.palette}</span><kbd>{PALETTE_KEYS}</kbd>
  </button>
</div>

<style>
  .places {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
    padding: var(--space-2) var(--space-2) 0;
  }

  button {
    display: flex;
    align-items: center;
    gap: 6px;
    border-radius: var(--radius);
    text-align: left;
    cursor: pointer;
  }

  .truncate {
    flex: 1;
  }

  .palette {
    height: 28px;
    padding: 0 4px 0 8px;
    border: 1px solid var(--line);
    background: var(--surface-sunken);
    color: var(--ink-faint);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  .palette:hover {
    border-color: var(--line-strong);
    color: var(--ink);
  }
</style>
