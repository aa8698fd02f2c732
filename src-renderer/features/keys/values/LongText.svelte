<script lang="ts">
  import { textBlocks } from '../../../ui/text-blocks.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  const { text, label, isWrapped = true }: { text: string; label: string; isWrapped?: boolean } = $props()
  const i18n = getLanguage()
</script>

<!-- The keyboard can scroll only what takes the focus. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class={['value-scroll text mono', { unwrapped: !isWrapped }]}
  role="region"
  aria-label={label}
  tabindex="0"
  data-testid="value-text"
>
  {#each textBlocks(text) as block, at (at)}<div class={{ later: at > 0 }}>{block}</div>{:else}<span
      class="value-faint"
    >
      {i18n.messages.values.empty}
    </span>{/each}
</div>

<style>
  .text {
    padding: var(--space-2) var(--space-3);
    border-top: 1px solid var(--line);
    background: var(--surface-sunken);
  }

  .text div {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }

  .later {
    content-visibility: auto;
    contain-intrinsic-block-size: auto 900px;
  }

  .unwrapped div {
    width: 68ch;
    white-space: pre;
  }
</style>
