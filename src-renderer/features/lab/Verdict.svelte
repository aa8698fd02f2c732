<script lang="ts">
  import Icon from '../../ui/Icon.svelte'
  import WithTerms from '../../ui/WithTerms.svelte'
  import type { KeysVerdict } from './key-lookup.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { verdict, onuse }: { verdict: KeysVerdict; onuse: (keys: readonly string[]) => void } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.lookup)
  const ADVICE_SHOWN = 6
</script>

{#if verdict.kind === 'together'}
  <div class="verdict together" data-testid="lookup-verdict" data-verdict="together">
    <Icon name="done" />
    <p>{text.together(verdict.keyCount, verdict.slot)}</p>
  </div>
{:else if verdict.kind === 'crossslot'}
  <div class="verdict crossslot" data-testid="lookup-verdict" data-verdict="crossslot">
    <Icon name="alert" />
    <div>
      <p><WithTerms text={text.crossslot(verdict.slots.length)} /></p>
      <p class="advice"><WithTerms text={text.advice} /></p>
      <p class="names">
        {#each verdict.advice.keys.slice(0, ADVICE_SHOWN) as key (key)}<code>
            {key}
          </code>{/each}{#if verdict.advice.keys.length > ADVICE_SHOWN}…{/if}
      </p>
      <button type="button" class="button" onclick={() => onuse(verdict.advice.keys)}>{text.useAdvice}</button>
    </div>
  </div>
{/if}

<style>
  .verdict {
    display: flex;
    gap: var(--space-2);
    padding: var(--space-3) var(--space-4);
    border-radius: var(--radius);
    font-weight: 500;
  }

  .together {
    background: var(--ok-soft);
    color: var(--ok);
  }

  .crossslot {
    background: var(--warn-soft);
    color: var(--warn);
  }

  .crossslot > div {
    display: grid;
    gap: var(--space-1);
    justify-items: start;
    min-width: 0;
  }

  .advice {
    margin-top: var(--space-1);
    color: var(--ink-soft);
    font-weight: 400;
  }

  .names {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    min-width: 0;
    margin-bottom: var(--space-2);
  }

  code {
    max-width: 100%;
    padding: 1px 7px;
    border-radius: var(--radius-small);
    background: var(--surface-raised);
    color: var(--ink);
    overflow-wrap: anywhere;
  }
</style>
