<script lang="ts">
  import type { CommandKeys, Topology } from '../../../src-main/contract/model.ts'
  import Icon from '../../ui/Icon.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { tagAdvice } from './key-lookup.ts'
  import { shardColor } from '../../ui/shard-colors.ts'
  import { shardOfSlot } from '../topology/shard-groups.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { answer, topology }: { answer: CommandKeys; topology: Topology | undefined } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.lab.line)
  const slots = $derived([...new Set(answer.words.map((word) => word.slot).filter((slot) => slot !== undefined))])
  const tone = $derived(answer.verdict === 'one-slot' || answer.verdict === 'no-keys' ? 'ok' : 'warn')
  const verdict = $derived(
    answer.verdict === 'one-slot'
      ? text['one-slot'](slots[0] ?? 0)
      : answer.verdict === 'crossslot'
        ? text.crossslot(slots.length)
        : text[answer.verdict],
  )
  const advice = $derived(answer.verdict === 'crossslot' ? tagAdvice([...new Set(answer.keys)].slice(0, 6)).keys : [])
</script>

<article class={tone} data-testid="lab-line" data-verdict={answer.verdict}>
  <p class="words">
    {#each answer.words as word, index (index)}
      {#if word.slot === undefined}<code>{word.text}</code>{:else}
        {const shard = $derived(topology === undefined ? undefined : shardOfSlot(topology, word.slot))}
        <span class="key" style:--shard={shardColor(shard?.colorIndex)}>
          <code>{word.text}</code><small class="text-note">{word.slot}</small>{#if shard}<ShardBadge
              letter={shard.letter}
              colorIndex={shard.colorIndex}
            />{/if}
        </span>
      {/if}
    {/each}{#if answer.wordCount > answer.words.length}…{/if}
  </p>
  <p class="verdict"><Icon name={tone === 'ok' ? 'done' : 'alert'} size={14} />{verdict}</p>
  {#if advice.length > 0}<p class="advice">
      {text.suggestion}{#each advice as key (key)}<code>{key}</code>{/each}
    </p>{/if}
</article>

<style>
  article {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line);
    border-left: 3px solid var(--tone);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  .ok {
    --tone: var(--ok);
  }

  .warn {
    --tone: var(--warn);
  }

  .words {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 10px;
    align-items: center;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .words > code:first-child {
    font-weight: 700;
  }

  .key {
    display: inline-flex;
    gap: 6px;
    align-items: center;
    min-width: 0;
    padding: 1px 2px 1px 7px;
    border: 1px solid var(--shard);
    border-radius: var(--radius-small);
  }

  .key code {
    font-weight: 600;
  }

  .verdict {
    display: flex;
    gap: 6px;
    align-items: center;
    color: var(--tone);
    font-weight: 500;
  }

  .advice {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 10px;
    color: var(--ink-soft);
    font-size: var(--text-small);
    overflow-wrap: anywhere;
  }
</style>
