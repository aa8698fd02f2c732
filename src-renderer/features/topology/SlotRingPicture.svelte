<script lang="ts">
  import type { Shard, Topology } from '../../../src-main/contract/model.ts'
  import { opensMenu } from '../../ui/opens-menu.ts'
  import { handSlots } from '../actions/action-plans.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { shardColor } from '../../ui/shard-colors.ts'
  import { isDown } from './shard-groups.ts'
  import { formatSlotShare } from '../../ui/slot-ranges.ts'
  import type { SlotRing } from './topology-layout.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { loadFor } from '../actions/carried.ts'
  import { openActionMenu } from '../actions/action-menu.ts'
  import { sceneIn } from '../actions/run-action.ts'

  const { ring, topology }: { ring: SlotRing; topology: Topology } = $props()
  const app = getApp()
  const text = $derived(app.messages.topology)
  const middleRadius = $derived((ring.innerRadius + ring.outerRadius) / 2)
  const selectedLetter = $derived(app.selection.current.kind === 'shard' ? app.selection.current.letter : undefined)

  const mayCarry = $derived(topology.shards.length > 1 && sceneIn(app)?.mayMove === true)

  function select(event: Event, letter: string) {
    event.stopPropagation()
    app.selection.shard(letter)
  }

  /** An arc can be dragged onto another shard, which then gets its slots. */
  function carry(event: PointerEvent, shard: Shard) {
    const load = () => {
      const scene = sceneIn(app)
      return scene?.mayMove === true
        ? loadFor(
            handSlots(shard, scene),
            app.messages.actions.slotsOf(formatCount(shard.slotCount), shard.letter),
            app,
          )
        : undefined
    }
    app.drag.grab(event, { load })
  }
</script>

<g role="group" aria-label={text.ringLabel(topology.shards.length)}>
  <circle
    class="track"
    cx={ring.centre.x}
    cy={ring.centre.y}
    r={middleRadius}
    stroke-width={ring.outerRadius - ring.innerRadius}
  />
  {#each ring.spokes as spoke, index (`${spoke.letter}${index}`)}
    <path class="spoke" d={spoke.path} style:--shard={shardColor(spoke.colorIndex)} />
  {/each}
  {#each topology.shards as shard (shard.letter)}
    <g
      class={[
        'arcs',
        {
          down: isDown(shard, topology),
          selected: selectedLetter === shard.letter,
          faded: selectedLetter !== undefined && selectedLetter !== shard.letter,
        },
      ]}
      role="button"
      tabindex="0"
      aria-label={app.messages.inspector.shard(shard.letter)}
      style:--shard={shardColor(shard.colorIndex)}
      onclick={(event) => select(event, shard.letter)}
      onpointerdown={(event) => carry(event, shard)}
      {@attach opensMenu((at, opener) => openActionMenu({ letter: shard.letter }, at, opener, app))}
      onkeydown={(event) => event.key === 'Enter' && select(event, shard.letter)}
    >
      <title>
        {app.messages.inspector.shard(shard.letter)} · {formatSlotShare(shard.slotCount)} · {shard.slotCount}
        {text.slotsShort}{isDown(shard, topology) ? ` · ${app.messages.inspector.uncovered}` : ''}{mayCarry
          ? ` · ${app.messages.actions.dragHint}`
          : ''}
      </title>
      {#each ring.arcs.filter((arc) => arc.letter === shard.letter) as arc (arc.first)}
        <path d={arc.path} />
      {/each}
    </g>
  {/each}
  <text class={['count', { short: topology.slotsServed < 16384 }]} x={ring.centre.x} y={ring.centre.y - 2}>
    {formatCount(topology.slotsServed)}
  </text>
  <text class="unit" x={ring.centre.x} y={ring.centre.y + 16}>/ {formatCount(16384)} {text.slotsShort}</text>
</g>

<style>
  .track {
    fill: var(--surface-sunken);
    stroke: var(--bad-soft);
  }

  .arcs {
    cursor: pointer;
    outline: none;
    transition: opacity var(--quick);
  }

  .arcs path {
    fill: var(--shard);
    stroke: var(--bg);
    stroke-width: 1.5;
  }

  /* Nobody serves these slots at the moment. The edge still shows which shard owns them. */
  .down path {
    fill: var(--bad-soft);
    stroke: var(--shard);
    stroke-dasharray: 4 3;
  }

  .arcs:hover path,
  .arcs:focus-visible path {
    stroke: var(--ink);
  }

  .faded {
    opacity: 0.35;
  }

  .spoke {
    fill: none;
    stroke: var(--shard);
    stroke-width: 2;
    opacity: 0.75;
  }

  text {
    fill: var(--ink);
    pointer-events: none;
    text-anchor: middle;
  }

  .count {
    font-size: 22px;
    font-weight: 600;
    letter-spacing: -0.02em;
  }

  .count.short {
    fill: var(--bad);
  }

  .unit {
    fill: var(--ink-soft);
    font-size: 12px;
  }
</style>
