<script lang="ts">
  import type { Topology } from '../../../src-main/contract/model.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import HealthMark from '../../ui/HealthMark.svelte'
  import { healthText, serverLook } from './node-health.ts'

  /** Names the marked nodes of a graph that has no room for words at its nodes. */
  const { topology }: { topology: Topology } = $props()
  const app = getApp()
  const SHOWN_COUNT = 4
  const marked = $derived(topology.nodes.filter((node) => app.markOf(node) !== undefined))
</script>

{#if marked.length > 0}
  <div class="flex-row flex-wrap flex-fixed text-note" data-testid="marked-nodes">
    {#each marked.slice(0, SHOWN_COUNT) as node (node.nodeId)}
      {const mark = $derived(app.markOf(node))}
      <button type="button" class="icon-button" onclick={() => app.selection.node(node.nodeId)}>
        <HealthMark {...serverLook(node, mark)} />{displayAddress(node)}{app.messages.app.colon}{healthText(
          node,
          mark,
          app.messages,
        )}
      </button>
    {/each}
    {#if marked.length > SHOWN_COUNT}
      <button type="button" class="icon-button" onclick={() => app.layout.chooseTopologyMode('table')}>
        {app.messages.inspector.more(marked.length - SHOWN_COUNT)}
      </button>
    {/if}
  </div>
{/if}

<style>
  div {
    row-gap: 0;
    margin: 0 var(--space-4) var(--space-1);
  }
</style>
