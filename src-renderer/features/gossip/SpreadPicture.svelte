<script lang="ts">
  import type { Spread } from '../../../src-main/contract/gossip.ts'
  import { NEWS_TONES } from './gossip-words.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { SPREAD_LEFT_PX, SPREAD_TOP_PX, spreadLayout } from '../topology/spread-layout.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { spread }: { spread: Spread } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.gossip.news)
  let width = $state(0)
  const layout = $derived(spreadLayout(spread, width))
  const labelX = SPREAD_LEFT_PX - 12
</script>

<figure bind:clientWidth={width} style:--tone="var(--{NEWS_TONES[spread.kind]})">
  <svg role="img" aria-label={text.picture} height={layout.heightPx}>
    {#each layout.ticks as { afterMs, x } (afterMs)}
      <line x1={x} x2={x} y1={SPREAD_TOP_PX - 4} y2={layout.heightPx} />
      <text {x} y="13" text-anchor="middle">
        {afterMs === 0 ? '0' : afterMs < 1000 ? `${afterMs} ms` : `${afterMs / 1000} s`}
      </text>
    {/each}
    {#each layout.rows as { node, y, knows } (node)}
      <line class="row" x1={SPREAD_LEFT_PX} x2={layout.ticks.at(-1)?.x} y1={y} y2={y} />
      <text class={{ knows }} x={labelX} y={y + 4} text-anchor="end">{node}</text>
    {:else}
      <text x={labelX} y={SPREAD_TOP_PX + 8} text-anchor="end">1</text>
      <text x={labelX} y={(SPREAD_TOP_PX + layout.heightPx) / 2} text-anchor="end">{text.order}</text>
      <text x={labelX} y={layout.heightPx - 4} text-anchor="end">{formatCount(spread.audience)}</text>
    {/each}
    <path class={['lines', { dense: layout.rows.length === 0 }]} d={layout.lines} />
    <path class="told" d={layout.told} stroke-width={layout.dotPx} />
    <path class="first" d={layout.first} stroke-width={layout.dotPx + 1} />
  </svg>
  <figcaption class="faint">
    <span><i class="first"></i>{text.foundOut}</span><span><i class="told"></i>{text.wasTold}</span><span>
      {text.logarithmic}
    </span>
  </figcaption>
</figure>

<style>
  svg {
    display: block;
    width: 100%;
  }

  line {
    stroke: var(--line);
  }

  .row {
    stroke-dasharray: 1 3;
  }

  text {
    fill: var(--ink-faint);
    font-size: 11px;
  }

  .knows {
    fill: var(--ink);
    font-weight: 600;
  }

  path {
    fill: none;
    stroke-linecap: round;
  }

  .lines {
    stroke: var(--tone);
    opacity: 0.6;
  }

  .dense {
    stroke-width: 0.5;
    opacity: 0.25;
  }

  .told {
    background: var(--tone);
    stroke: var(--tone);
  }

  .first {
    background: var(--ink);
    stroke: var(--ink);
  }

  figcaption {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0 var(--space-4);
  }

  i {
    display: inline-block;
    width: 8px;
    height: 8px;
    margin-right: 5px;
    border-radius: 50%;
  }
</style>
