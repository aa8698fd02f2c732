<script lang="ts">
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getNodeSearch } from './node-search.svelte.ts'

  const { shown, all }: { shown: number; all: number } = $props()
  const i18n = getLanguage()
  const nodeSearch = getNodeSearch()
  const text = $derived(i18n.messages.insight)
</script>

<div class="search">
  <input
    class="input"
    type="search"
    aria-label={text.filter}
    placeholder={text.filter}
    data-testid="node-search"
    bind:value={nodeSearch.text}
    autocomplete="off"
    spellcheck="false"
  />
  <label>
    <input type="checkbox" data-testid="troubled-only" bind:checked={nodeSearch.troubledOnly} />{text.troubledOnly}
  </label>
  {#if nodeSearch.isOn}<span role="status">{text.nodesShown(shown, all)}</span>{/if}
</div>

<style>
  .search {
    display: flex;
    flex: none;
    gap: var(--space-3);
    align-items: center;
    padding: 0 var(--space-4) var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .input {
    flex: 0 1 300px;
    min-width: 140px;
    min-height: 28px;
    padding-block: 2px;
  }

  label {
    display: inline-flex;
    gap: 6px;
    align-items: center;
    white-space: nowrap;
  }
</style>
