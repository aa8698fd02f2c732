<script lang="ts">
  import { getEvidence } from '../../features/evidence/evidence.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import Icon from '../../ui/Icon.svelte'
  import { getLayout } from '../layout.svelte.ts'
  import { HOME_KEYS, PALETTE_KEYS } from '../palette/shortcuts.ts'

  const i18n = getLanguage()
  const evidence = getEvidence()
  const layout = getLayout()
  const text = $derived(i18n.messages.top)
</script>

<div class="places">
  <button type="button" class="palette" onclick={() => (layout.dialog = 'palette')}>
    <Icon name="search" size={14} /><span class="truncate">{text.palette}</span><kbd>{PALETTE_KEYS}</kbd>
  </button>
  <button
    type="button"
    class="place"
    data-testid="rail-home"
    aria-current={layout.view === 'home' ? 'page' : undefined}
    title={HOME_KEYS}
    onclick={() => (layout.view = 'home')}
  >
    <Icon name="home" size={14} />{i18n.messages.tabs.home}
  </button>
  {#if layout.view === 'evidence' || evidence.report !== undefined || evidence.hasPastedText}
    <button
      type="button"
      class="place"
      data-testid="rail-evidence"
      aria-current={layout.view === 'evidence' ? 'page' : undefined}
      onclick={() => (layout.view = 'evidence')}
    >
      <Icon name="heal" size={14} />{i18n.messages.tabs.evidence}
    </button>
  {/if}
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

  .place {
    gap: 10px;
    height: 30px;
    padding: 0 12px;
    border: 0;
    background: none;
    font-weight: 600;
  }

  .place:hover {
    background: var(--surface-hover);
  }

  .place[aria-current] {
    background: var(--accent-soft);
  }
</style>
