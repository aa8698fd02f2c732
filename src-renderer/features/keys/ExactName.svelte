<script lang="ts">
  import { getApp } from '../../app/app-state.svelte.ts'
  import type { KeyResults } from './key-results.svelte.ts'

  const { results }: { results: KeyResults } = $props()
  const app = getApp()
  const words = $derived(app.messages.values)
  const exact = $derived(results.view?.exactName)

  function choose({ name, pattern }: NonNullable<typeof exact>) {
    if (pattern === undefined) app.keys.show(name)
    else app.keys.search({ pattern })
  }
</script>

{#if exact}
  <p role="status" data-testid="keys-exact-name">
    {words.exactName}
    <button type="button" class="button" data-testid="keys-only-name" onclick={() => choose(exact)}>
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

  button {
    flex: none;
  }
</style>
