<script lang="ts">
  import type { Topology } from '../../../src-main/contract/model.ts'
  import { shardColor } from '../../ui/shard-colors.ts'
  import { SLOT_COUNT } from '../../../src-main/shared/key-slot.ts'
  import { slotRangesText } from '../../ui/slot-ranges.ts'
  import { isDown } from './shard-groups.ts'
  import { getSelection } from '../../app/selection.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { topology, width }: { topology: Topology; width: number } = $props()
  const selection = getSelection()
  const i18n = getLanguage()
  const MARGIN = 16
  const scale = $derived((width - 2 * MARGIN) / SLOT_COUNT)
  const TICKS = [0, 4096, 8192, 12288, 16383] as const

  function anchor(slot: number): string {
    return slot === 0 ? 'start' : slot === SLOT_COUNT - 1 ? 'end' : 'middle'
  }
</script>

<g aria-hidden="true">
  <rect class="track" x={MARGIN} y="4" width={Math.max(0, width - 2 * MARGIN)} height="14" rx="4" />
  {#each topology.shards as shard (shard.letter)}
    <g
      style:--shard={shardColor(shard.colorIndex)}
      class={{
        down: isDown(shard, topology),
        faded: selection.current.kind === 'shard' && selection.current.letter !== shard.letter,
      }}
    >
      <title>
        {i18n.messages.inspector.shard(shard.letter)} · {slotRangesText(
          shard.slotRanges,
          6,
          i18n.messages.inspector.more,
        )}
      </title>
      {#each shard.slotRanges as [first, last] (first)}
        <rect class="range" x={MARGIN + first * scale} y="4" width={(last - first + 1) * scale} height="14" />
      {/each}
    </g>
  {/each}
  {#each TICKS as slot (slot)}
    <text x={MARGIN + slot * scale} y="34" text-anchor={anchor(slot)}>{slot}</text>
  {/each}
</g>

<style>
  .track {
    fill: var(--bad-soft);
  }

  .range {
    fill: var(--shard);
    stroke: var(--bg);
    stroke-width: 0.6;
  }

  .down .range {
    fill: var(--bad-soft);
    stroke: var(--bad);
  }

  .faded {
    opacity: 0.3;
  }

  text {
    fill: var(--ink-faint);
    font-size: 12px;
  }
</style>
