<script lang="ts">
  import { formatCount } from '../../../src-main/shared/format.ts'

  interface Bar {
    readonly label: string
    readonly note?: string
    readonly count: number
    /** The share from 0 to 1 that it would have if the keys were spread evenly. It is marked on the bar. */
    readonly fair?: number
    readonly color?: string
  }
  const { heading, bars, total }: { heading: string; bars: readonly Bar[]; total: number } = $props()
  const longest = $derived(Math.max(1, ...bars.map((bar) => Math.max(bar.count, (bar.fair ?? 0) * total))))
</script>

<section>
  <h3 class="eyebrow">{heading}</h3>
  <ul>
    {#each bars as bar, at (at)}
      <li>
        <code class="truncate" title={bar.label}>{bar.label}</code>
        <svg width="100%" height="14" aria-hidden="true" style:--bar={bar.color ?? 'var(--accent)'}>
          <rect width="{(100 * bar.count) / longest}%" height="14" rx="3" />
          {#if bar.fair !== undefined}<line
              x1="{(100 * bar.fair * total) / longest}%"
              x2="{(100 * bar.fair * total) / longest}%"
              y1="0"
              y2="14"
            />{/if}
        </svg>
        <span class="count no-wrap">
          {formatCount(bar.count)} · {Math.round((100 * bar.count) / Math.max(1, total))}%
        </span>
        <span class="note">{bar.note ?? ''}</span>
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    display: grid;
    gap: var(--space-1);
    min-width: 0;
  }

  li {
    display: grid;
    grid-template-columns: minmax(60px, 110px) minmax(60px, 1fr) 84px 74px;
    gap: var(--space-3);
    align-items: center;
    padding: 3px 0;
    font-size: var(--text-small);
  }

  svg {
    display: block;
    border-radius: 3px;
    background: var(--surface-hover);
  }

  rect {
    fill: var(--bar);
    opacity: 0.75;
  }

  line {
    stroke: var(--ink);
    stroke-width: 2;
  }

  .note {
    color: var(--ink-soft);
    text-align: right;
    white-space: nowrap;
  }
</style>
