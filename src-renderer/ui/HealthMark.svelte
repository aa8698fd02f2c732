<script lang="ts">
  import type { HealthShape, Tone } from '../features/topology/node-health.ts'
  import { ICONS } from './icons.ts'

  const { tone, shape, size = 14 }: { tone: Tone; shape: HealthShape; size?: number } = $props()
</script>

<svg class={tone} width={size} height={size} viewBox="0 0 16 16" aria-hidden="true">
  {#if tone === 'ok'}
    <circle cx="8" cy="8" r="7" />
  {:else if tone === 'bad'}
    <path class="plate" d="M5 1h6l4 4v6l-4 4H5l-4-4V5z" />
  {:else if tone === 'warn'}
    <path class="plate" d="M8 1.2q.7 0 1.1.7l6 11q.8 1.6-.9 1.6H1.8q-1.7 0-.9-1.6l6-11Q7.3 1.2 8 1.2z" />
  {:else}
    <circle class="hollow" cx="8" cy="8" r="6.2" />
  {/if}
  <path class="sign" d={ICONS[shape]} />
</svg>

<style>
  svg {
    flex: none;
  }

  circle,
  .plate {
    fill: currentcolor;
  }

  .hollow {
    fill: none;
    stroke: currentcolor;
    stroke-dasharray: 2.4 1.6;
    stroke-width: 1.4;
  }

  .sign {
    fill: none;
    stroke: var(--surface-raised);
    stroke-linecap: round;
    stroke-linejoin: round;
    stroke-width: 1.9;
  }

  .muted .sign {
    stroke: currentcolor;
    stroke-width: 1.5;
  }

  .ok {
    color: var(--ok);
  }

  .warn {
    color: var(--warn);
  }

  .bad {
    color: var(--bad);
  }

  .muted {
    color: var(--muted);
  }
</style>
