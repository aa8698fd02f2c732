<script lang="ts">
  import type { Traffic } from '../../../src-main/contract/gossip.ts'
  import { formatRate } from './gossip-words.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { traffic }: { traffic: Traffic } = $props()
  const [TOP_PX, BASE_PX, HEIGHT_PX] = [22, 132, 148]
  const MIN_BARS = 30
  /** A burst that is higher than so many times the formula is cut off, or the calm seconds could not be seen. */
  const MAX_TIMES = 3
  const i18n = getLanguage()
  const text = $derived(i18n.messages.gossip.traffic)
  let width = $state(0)
  const { seconds, predicted } = $derived(traffic)
  const peak = $derived(
    seconds.reduce((most, { heartbeatBytes, otherBytes }) => Math.max(most, heartbeatBytes + otherBytes), 1),
  )
  const top = $derived(
    predicted === undefined ? peak : Math.min(Math.max(peak, predicted.bytesPerS), MAX_TIMES * predicted.bytesPerS),
  )
  const barPx = $derived(width / Math.max(MIN_BARS, seconds.length))
  const yOf = (sizeBytes: number): number => BASE_PX - Math.min(1, sizeBytes / top) * (BASE_PX - TOP_PX)
</script>

<figure bind:clientWidth={width}>
  <svg role="img" aria-label={text.chart} height={HEIGHT_PX}>
    <line x2={width} y1={TOP_PX} y2={TOP_PX} />
    <line x2={width} y1={BASE_PX} y2={BASE_PX} />
    <text y="11">{formatRate(top)}</text>
    {#each seconds as { second, heartbeatBytes, otherBytes }, index (second)}
      {const all = $derived(heartbeatBytes + otherBytes)}
      <g transform="translate({index * barPx})">
        <title>{second} s: {formatRate(all)}</title>
        <rect class="heartbeats" width={barPx * 0.8} y={yOf(heartbeatBytes)} height={BASE_PX - yOf(heartbeatBytes)} />
        <rect class="others" width={barPx * 0.8} y={yOf(all)} height={yOf(heartbeatBytes) - yOf(all)} />
        {#if all > top}<path d="M0 {TOP_PX - 2}h{barPx * 0.8}l{-barPx * 0.4} -5z" />{/if}
        {#if second % (seconds.length > 2 * MIN_BARS ? 20 : 10) === 0 && index * barPx < width - 36}<text
            y={HEIGHT_PX - 2}
          >
            {second} s
          </text>{/if}
      </g>
    {/each}
    {#if predicted !== undefined}<line
        class="formula"
        x2={width}
        y1={yOf(predicted.bytesPerS)}
        y2={yOf(predicted.bytesPerS)}
      />{/if}
  </svg>
  <figcaption class="faint">
    <span><i class="heartbeats"></i>{text.heartbeats}</span><span><i class="others"></i>{text.others}</span><span>
      <i class="formula"></i>{text.formula}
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

  text,
  path {
    fill: var(--ink-faint);
    font-size: 11px;
  }

  .heartbeats {
    background: var(--accent);
    fill: var(--accent);
  }

  .others {
    background: var(--ask);
    fill: var(--ask);
  }

  line.formula {
    stroke: var(--ink);
    stroke-dasharray: 5 4;
    stroke-width: 1.5;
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
  }

  i.formula {
    width: 16px;
    height: 4px;
    border-top: 2px dashed var(--ink);
  }
</style>
