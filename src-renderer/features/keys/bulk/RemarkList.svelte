<script lang="ts">
  import type { Remark } from '../../../../src-main/contract/bulk.ts'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  const { remarks, testId }: { remarks: readonly Remark[]; testId: string } = $props()
  const i18n = getLanguage()
</script>

<ul data-testid={testId}>
  {#each remarks as { text, node, detail, keys = [], isGap }, at (at)}
    <li class={{ gap: isGap }}>
      {#if node !== undefined}<NodeTag {node} /> ·{/if}
      {i18n.messages.render(text)}
      {#if detail !== undefined}<span class="detail">{i18n.messages.render(detail)}</span>{/if}
      {#if keys.length > 0}<span class="detail keys">
          {#each keys as key (key)}<code class="truncate" title={key}><bdi>{key}</bdi></code>{/each}
        </span>{/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
  }

  li {
    padding-left: var(--space-2);
    border-left: 3px solid var(--line-strong);
    color: var(--ink-soft);
    font-size: var(--text-small);
    overflow-wrap: anywhere;
  }

  .gap {
    border-color: var(--bad);
    color: var(--ink);
  }

  .detail {
    display: block;
    color: var(--ink-soft);
  }

  .keys {
    display: flex;
    gap: var(--space-3);
  }
</style>
