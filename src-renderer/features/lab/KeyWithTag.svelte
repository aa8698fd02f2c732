<script lang="ts">
  import type { KeySlotAnswer } from '../../../src-main/contract/model.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { answer }: { answer: KeySlotAnswer } = $props()
  const i18n = getLanguage()
  const parts = $derived.by(() => {
    const { key, tag } = answer
    return tag === undefined
      ? { before: '', hashed: key, after: '' }
      : { before: key.slice(0, tag.start), hashed: key.slice(tag.start, tag.end), after: key.slice(tag.end) }
  })
</script>

<code class="key">
  {#if answer.key === ''}<i>{i18n.messages.lookup.emptyName}</i>{:else}{parts.before}<mark
      class={{ whole: answer.tag === undefined }}
    >
      {parts.hashed}
    </mark>{parts.after}{/if}
</code>

<style>
  .key {
    min-width: 0;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }

  mark {
    border-bottom: 2px solid var(--accent);
    background: var(--accent-soft);
    color: inherit;
  }

  .whole {
    border-bottom-color: transparent;
    background: none;
  }
</style>
