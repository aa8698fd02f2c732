<script lang="ts">
  import type { NodeLabel } from '../../../src-main/contract/model.ts'
  import NodeTag from '../../ui/NodeTag.svelte'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  /** If they are all of `allCount` nodes, they are counted instead of named. */
  const { nodes, allCount }: { nodes: readonly NodeLabel[]; allCount?: number | undefined } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.figures.table)
  const MAX_SHOWN = 6
  let isWhole = $state(false)
</script>

{#if nodes.length === allCount && allCount > 1}
  <span>{text.everyNode(allCount)}</span>
{:else}
  <span class="nodes">
    {#each isWhole ? nodes : nodes.slice(0, MAX_SHOWN) as node, at (at)}<NodeTag {node} />{/each}
    {#if nodes.length > MAX_SHOWN}
      <button type="button" class="icon-button" aria-expanded={isWhole} onclick={() => (isWhole = !isWhole)}>
        {isWhole ? text.fewer : text.moreNodes(nodes.length - MAX_SHOWN)}
      </button>
    {/if}
  </span>
{/if}

<style>
  .nodes {
    display: inline-flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
  }

  button {
    height: 24px;
    color: var(--accent-strong);
  }
</style>
