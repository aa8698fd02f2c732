<script lang="ts">
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { KeyResults } from './key-results.svelte.ts'
  import { getKeys } from './keys.svelte.ts'

  const { results }: { results: KeyResults } = $props()
  const i18n = getLanguage()
  const keys = getKeys()
  const words = $derived(i18n.messages.values)
  const exact = $derived(results.view?.exactName)

  function choose({ name, pattern }: NonNullable<typeof exact>) {
    if (pattern === undefined) keys.show(name)
    else keys.search({ pattern })
  }
</script>

{#if exact}
  <p role="status" data-testid="keys-exact-name">
    {words.exactName}
    <button type="button" class="button flex-fixed" data-testid="keys-only-name" onclick={() => choose(exact)}>
      {words.onlyExactName}
    </button>
  </p>
{/if}

<style>
  p {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
    padding: 6px var(--space-2) 6px var(--space-3);
    border-bottom: 1px solid var(--line);
    background: var(--warn-soft);
    font-size: var(--text-small);
  }
</style>
