<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { ShardSizes } from '../../../../src-main/contract/sizes.ts'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  const {
    lead,
    shards,
    testId,
    children,
  }: { lead: string; shards: readonly ShardSizes[]; testId: string; children?: Snippet } = $props()
  const MAX_NAMED = 8
  const i18n = getLanguage()
</script>

<!-- Says which nodes a table lacks, each with its eviction policy. -->
{#if shards.length > 0}
  <div data-testid={testId}>
    <p>{lead}</p>
    <ul>
      {#each shards.slice(0, MAX_NAMED) as { node, limits }, at (at)}<li>
          <NodeTag {node} /> <code>{limits?.policy ?? ''}</code>
        </li>{/each}
      {#if shards.length > MAX_NAMED}<li>{i18n.messages.sizes.moreNodes(shards.length - MAX_NAMED)}</li>{/if}
    </ul>
    {@render children?.()}
  </div>
{/if}

<style>
  div {
    display: grid;
    justify-items: start;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius);
    background: var(--surface-sunken);
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  ul,
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-4);
  }

  li {
    gap: var(--space-2);
  }
</style>
