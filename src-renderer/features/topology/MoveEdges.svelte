<script lang="ts">
  import type { MoveEdge } from './slot-moves.ts'
  import { labelWidth } from '../../ui/text-width.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  /** @param quiet leaves out the labels, because the hops of a trace are drawn in the same place */
  const { edges, quiet }: { edges: readonly MoveEdge[]; quiet: boolean } = $props()
  const i18n = getLanguage()

  function label(edge: MoveEdge): string {
    const [only] = edge.slots
    return edge.slots.length === 1 && only !== undefined
      ? i18n.messages.trace.slot(only)
      : i18n.messages.topology.moving(edge.slots.length)
  }
</script>

<defs>
  <marker
    id="move-arrow"
    viewBox="0 0 10 10"
    refX="8"
    refY="5"
    markerWidth="7"
    markerHeight="7"
    orient="auto-start-reverse"
  >
    <path d="M0 0 10 5 0 10z" />
  </marker>
</defs>
{#each edges as edge (`${edge.fromNodeId}>${edge.toNodeId}`)}
  {const text = $derived(label(edge))}
  {const width = $derived(labelWidth(text) + 18)}
  <g class={{ half: !edge.bothEnds }} data-testid="slot-move">
    <title>{text}{edge.bothEnds ? '' : ` · ${i18n.messages.topology.movingOneEnd}`}</title>
    <path class="edge" d={edge.path} marker-end="url(#move-arrow)" />
    {#if !quiet}
      <rect x={edge.middle.x - width / 2} y={edge.middle.y - 11} {width} height="22" rx="11" />
      <text x={edge.middle.x} y={edge.middle.y + 4}>{text}</text>
    {/if}
  </g>
{/each}

<style>
  path {
    pointer-events: none;
  }

  .edge {
    fill: none;
    stroke: var(--ask);
    stroke-dasharray: 6 5;
    stroke-width: 2.5;
    animation: flow 900ms linear infinite;
  }

  .half .edge {
    stroke: var(--warn);
  }

  marker path {
    fill: var(--ask);
  }

  rect {
    fill: var(--ask-soft);
    stroke: var(--ask);
  }

  .half rect {
    fill: var(--warn-soft);
    stroke: var(--warn);
  }

  text {
    fill: var(--ask);
    font-size: 12px;
    font-weight: 600;
    text-anchor: middle;
  }

  .half text {
    fill: var(--warn);
  }

  @keyframes flow {
    to {
      stroke-dashoffset: -22;
    }
  }
</style>
