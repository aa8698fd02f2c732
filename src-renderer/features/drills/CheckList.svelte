<script lang="ts">
  import type { ApplicationCheck, Check } from '../../../src-main/contract/model.ts'
  import HealthMark from '../../ui/HealthMark.svelte'
  import { expectationText, measuredText } from './drill-words.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { checks, isInline = false }: { checks: readonly (Check | ApplicationCheck)[]; isInline?: boolean } = $props()
  const i18n = getLanguage()
  const LOOKS = {
    ahead: { tone: 'muted', shape: 'question' },
    checking: { tone: 'muted', shape: 'dots' },
    met: { tone: 'ok', shape: 'check' },
    missed: { tone: 'bad', shape: 'cross' },
  } as const
</script>

{#if checks.length > 0}
  <ul class={{ inline: isInline }}>
    {#each checks as check, index (index)}
      {const status = $derived(i18n.messages.drills.drill.checks[check.status])}
      <li class={check.status} data-testid="drill-check" data-status={check.status}>
        <span class="mark" role="img" aria-label={status} title={status}><HealthMark {...LOOKS[check.status]} /></span>
        <span>
          {#if 'expectation' in check}
            {expectationText(check.expectation, i18n.messages)}<strong>{measuredText(check, i18n.messages)}</strong>
          {:else}
            {i18n.messages.render(check.text)}<strong>{i18n.messages.render(check.result)}</strong>
            {#if check.advice !== undefined}<span class="advice">
                {i18n.messages.render(check.advice)} <code>{check.setting}</code>
              </span>{/if}
          {/if}
        </span>
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    gap: 2px var(--space-4);
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .inline {
    display: flex;
    flex-wrap: wrap;
  }

  li {
    display: flex;
    gap: 6px;
  }

  .mark {
    display: flex;
    padding-top: 2px;
  }

  strong {
    margin-left: var(--space-2);
    color: var(--ink);
    font-weight: 600;
  }

  .advice {
    display: block;
    color: var(--ink-soft);
  }

  .missed,
  .missed strong {
    color: var(--bad);
  }
</style>
