<script lang="ts">
  import type { Point } from '../../ui/geometry.ts'
  import type { HopLeg } from '../trace/hop-path.ts'

  interface Props {
    legs: readonly HopLeg[]
    /** Whether the trace has just happened. Then its hops are drawn one after another; those of a selected trace are drawn at once. */
    live: boolean
    client: Point
  }
  const { legs, live, client }: Props = $props()
</script>

{#if legs.length > 0}
  <g class={['way', { live }]} aria-hidden="true" data-testid="hop-path">
    <circle class="client" cx={client.x} cy={client.y} r="5" />
    {#each legs as leg (leg.number)}
      <g class={leg.tone} style:--order={leg.number - 1}>
        <path class="halo" d={leg.path} pathLength="1" />
        <path class="leg" d={leg.path} pathLength="1" />
        <circle class="ping" cx={leg.end.x} cy={leg.end.y} r="6" />
        <g class="label">
          <circle class="plate" cx={leg.middle.x} cy={leg.middle.y} r="10" />
          <text x={leg.middle.x} y={leg.middle.y + 4}>{leg.number}</text>
        </g>
      </g>
    {/each}
  </g>
{/if}

<style>
  .way {
    pointer-events: none;
  }

  .ok {
    --hop: var(--ok);
  }

  .redirect {
    --hop: var(--redirect);
  }

  .ask {
    --hop: var(--ask);
  }

  .bad {
    --hop: var(--bad);
  }

  .client {
    fill: var(--ink);
  }

  .leg,
  .halo {
    fill: none;
    stroke: var(--hop);
    stroke-linecap: round;
    stroke-width: 2.5;
  }

  .halo {
    stroke: var(--bg);
    stroke-width: 6;
    opacity: 0.8;
  }

  .ping {
    fill: var(--hop);
  }

  .plate {
    fill: var(--surface-raised);
    stroke: var(--hop);
    stroke-width: 1.5;
  }

  text {
    fill: var(--ink);
    font-size: 12px;
    font-weight: 700;
    text-anchor: middle;
  }

  .live .leg,
  .live .halo {
    stroke-dasharray: 1 1;
    stroke-dashoffset: 1;
    animation: draw 420ms var(--ease) calc(var(--order) * 420ms) forwards;
  }

  .live .ping {
    transform-box: fill-box;
    transform-origin: center;
    animation: ping 700ms var(--ease) calc(var(--order) * 420ms + 360ms) backwards;
  }

  .live .label {
    animation: appear 200ms calc(var(--order) * 420ms + 240ms) backwards;
  }

  @keyframes draw {
    to {
      stroke-dashoffset: 0;
    }
  }

  @keyframes ping {
    from {
      opacity: 0;
      transform: scale(0.2);
    }

    40% {
      opacity: 0.9;
      transform: scale(2.4);
    }
  }

  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
