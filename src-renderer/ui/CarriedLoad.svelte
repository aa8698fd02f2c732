<script lang="ts">
  import { displayAddress } from '../../src-main/shared/address.ts'
  import { shardsByNode } from '../features/topology/shard-groups.ts'
  import { getApp } from '../app/app-state.svelte.ts'
  import ShardBadge from './ShardBadge.svelte'

  /** What the user drags, beside the pointer, and where it would go. */
  const app = getApp()
  const { carrying } = app
  const shards = $derived(
    carrying.load === undefined || app.topology === undefined ? undefined : shardsByNode(app.topology),
  )
  const over = $derived(app.topology?.nodes.find(({ nodeId }) => nodeId === carrying.overId))
  const isAtTheEdge = $derived(carrying.at.x > innerWidth / 2)
  const shard = $derived(over && shards?.get(over.nodeId))
</script>

{#if carrying.load}
  <div
    class:ready={over !== undefined}
    style:transform="translate({carrying.at.x}px, {carrying.at.y}px){isAtTheEdge
      ? ' translateX(calc(-100% - 28px))'
      : ''}"
    data-testid="carried"
    role="status"
  >
    <span>{carrying.load.label}</span>
    {#if over}<span aria-hidden="true">→</span><ShardBadge
        letter={shard?.letter}
        colorIndex={shard?.colorIndex}
      /><code>{displayAddress(over)}</code>{/if}
  </div>
{/if}

<style>
  div {
    position: fixed;
    top: 14px;
    left: 14px;
    z-index: 30;
    display: flex;
    gap: 8px;
    align-items: center;
    padding: 5px 10px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
    box-shadow: var(--shadow-large);
    font-weight: 600;
    white-space: nowrap;
    pointer-events: none;
    will-change: transform;
  }

  .ready {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
</style>
