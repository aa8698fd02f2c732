<script lang="ts">
  import { opensMenu } from '../../ui/opens-menu.ts'
  import { shardColor } from '../../ui/shard-colors.ts'
  import type { ShardBox } from './topology-layout.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { openActionMenu } from '../actions/action-menu.ts'

  const { box }: { box: ShardBox } = $props()
  const app = getApp()
  const selected = $derived(app.selection.current.kind === 'shard' && app.selection.current.letter === box.letter)
  const primaryId = $derived(app.shownTopology?.shards.find(({ letter }) => letter === box.letter)?.primaryId)
  /** Whether what is dragged can be dropped here. */
  const isPlace = $derived(primaryId !== undefined && app.drag.load?.drops.has(primaryId) === true)
</script>

<g
  class={[
    'plate',
    { selected, loose: box.letter === undefined, place: isPlace, over: isPlace && app.drag.overId === primaryId },
  ]}
  data-drop-node={primaryId}
  {@attach opensMenu(
    (at, opener) => box.letter !== undefined && openActionMenu({ letter: box.letter }, at, opener, app),
  )}
  style:--shard={shardColor(box.colorIndex)}
  style:transform="translate({box.x}px, {box.y}px)"
  aria-hidden="true"
>
  <rect width={box.width} height={box.height} rx="12" />
  {#if box.letter === undefined}
    <text x="10" y="-6">{app.messages.topology.looseNodes}</text>
  {:else if box.primaryMissing}
    <text x="12" y="28">{box.letter}{app.messages.app.colon}{app.messages.topology.missingPrimary}</text>
  {/if}
</g>

<style>
  .plate {
    transition: transform var(--glide) var(--ease);
  }

  rect {
    fill: color-mix(in srgb, var(--shard) 9%, var(--surface-sunken));
    stroke: color-mix(in srgb, var(--shard) 32%, var(--line));
  }

  .selected rect {
    stroke: var(--shard);
    stroke-width: 2;
  }

  .place rect {
    stroke: var(--shard);
    stroke-dasharray: 5 4;
    stroke-width: 2;
  }

  .over rect {
    fill: color-mix(in srgb, var(--shard) 28%, var(--surface-sunken));
    stroke-dasharray: none;
  }

  .loose rect {
    fill: none;
    stroke: var(--line-strong);
    stroke-dasharray: 4 4;
  }

  text {
    fill: var(--ink-soft);
    font-size: 12px;
    font-weight: 600;
  }
</style>
