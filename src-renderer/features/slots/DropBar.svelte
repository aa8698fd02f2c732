<script lang="ts">
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { formatSlotShare } from '../../ui/slot-ranges.ts'
  import { getApp } from '../../app/app-state.svelte.ts'

  /** Appears while slots are dragged: the primaries that can get them. */
  const app = getApp()
  const { drag } = app
  /** Beyond this number only the letters fit. */
  const NAMED = 12
  /** The map has the places of all others, and a bar with five hundred takes its time to appear. */
  const MAX_SHOWN = 60
  const nodes = $derived(new Map(app.topology?.nodes.map((node) => [node.nodeId, node])))
  const all = $derived(
    drag.load === undefined
      ? []
      : (app.topology?.shards ?? []).filter(({ primaryId }) => drag.load?.drops.has(primaryId)),
  )
  const places = $derived(
    all.length > MAX_SHOWN ? all.toSorted((a, b) => a.slotCount - b.slotCount).slice(0, MAX_SHOWN) : all,
  )
</script>

{#if drag.load}
  <div class="bar" data-testid="drop-bar">
    <p class="text-note">{app.messages.actions.dropOn}</p>
    <ul class={{ brief: places.length > NAMED }}>
      {#each places as shard (shard.letter)}
        {const node = $derived(nodes.get(shard.primaryId))}
        <li data-drop-node={shard.primaryId} class={{ over: drag.overId === shard.primaryId }}>
          <ShardBadge letter={shard.letter} colorIndex={shard.colorIndex} />
          {#if places.length <= NAMED && node}<code class="truncate flex-fill">{displayAddress(node)}</code><small
              class="text-note"
            >
              {shard.slotCount === 0 ? app.messages.topology.noSlots : formatSlotShare(shard.slotCount)}
            </small>{/if}
        </li>
      {/each}
    </ul>
  </div>
{/if}

<style>
  .bar {
    position: absolute;
    inset: auto 0 0;
    z-index: 2;
    display: grid;
    gap: var(--space-2);
    padding: var(--space-3);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
    box-shadow: var(--shadow-large);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(190px, 1fr));
    gap: var(--space-2);
  }

  .brief {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
    max-height: 132px;
    overflow: auto;
  }

  li {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    min-width: 0;
    padding: var(--space-2);
    border: 1px dashed var(--line-strong);
    border-radius: var(--radius);
  }

  .brief li {
    padding: 4px;
    border-color: transparent;
  }

  .over,
  .brief .over {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
</style>
