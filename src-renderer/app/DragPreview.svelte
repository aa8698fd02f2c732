<script lang="ts">
  import { displayAddress } from '../../src-main/shared/address.ts'
  import { shardsByNode } from '../features/topology/shard-groups.ts'
  import { getApp } from './app-state.svelte.ts'
  import ShardBadge from '../ui/ShardBadge.svelte'

  /** What the user drags, beside the pointer, and where it would go. */
  const app = getApp()
  const { drag } = app
  const shards = $derived(
    drag.load === undefined || app.topology === undefined ? undefined : shardsByNode(app.topology),
  )
  const over = $derived(app.topology?.nodes.find(({ nodeId }) => nodeId === drag.overId))
  const isAtTheEdge = $derived(drag.at.x > innerWidth / 2)
  const shard = $derived(over && shards?.get(over.nodeId))
</script>

{#if drag.load}
  <div
    class={{ ready: over !== undefined }}
    style:transform="translate({drag.at.x}px, {drag.at.y}px){isAtTheEdge ? ' translateX(calc(-100% - 28px))' : ''}"
    data-testid="carried"
    role="status"
  >
    <span>{drag.load.label}</span>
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
