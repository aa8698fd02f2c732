<script lang="ts" module>
  export interface Lane {
    readonly id: string
    readonly name: string
    /** A CSS colour. */
    readonly color: string
    /** One for each stretch of time. */
    readonly values: readonly number[]
    readonly format: (value: number) => string
    /** The value of a full bar, where lanes share a scale. Otherwise it is the lane's greatest. */
    readonly most?: number
  }
</script>

<script lang="ts">
  import { pointOf } from '../../ui/pointer.ts'
  import { labelWidth } from '../../ui/text-width.ts'
  import { barsPath, formatTick, percentAt, rowsFor, ticksIn, type TimeRange } from '../metrics/time-chart.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  /* Several measures over the same time, one below the other. Pointing at a time shows their values there. */
  interface Props {
    label: string
    startsMs: readonly number[]
    stretchMs: number
    lanes: readonly Lane[]
    /** Stretches of time that are shaded, and named below the lanes. */
    bands: readonly (TimeRange & { readonly name: string; readonly color: string })[]
    /** Points in time, named above the lanes. */
    moments?: readonly { readonly atMs: number; readonly name: string }[]
    laneHeightPx: number
  }
  const { label, startsMs, stretchMs, lanes, bands, moments = [], laneHeightPx }: Props = $props()
  const i18n = getLanguage()
  const ROW_PX = 18
  let width = $state(0)
  let pointedMs = $state<number | undefined>(undefined)

  const range = $derived({
    fromMs: startsMs[0] ?? 0,
    toMs: Math.max((startsMs.at(-1) ?? 0) + stretchMs, ...moments.map(({ atMs }) => atMs)),
  })
  const pointed = $derived(pointedMs === undefined ? -1 : startsMs.findLastIndex((startMs) => startMs <= pointedMs!))
  const above = $derived(placed(moments))
  const below = $derived(placed(bands.map(({ fromMs, name, color }) => ({ atMs: fromMs, name, color }))))
  const at = (timeMs: number): string => `${percentAt(timeMs, range)}%`

  /** A name begins at its time, as far as the chart has room for that. */
  function placed<T extends { readonly atMs: number; readonly name: string }>(named: readonly T[]) {
    const labels = named.map((each) => ({
      ...each,
      width: labelWidth(each.name) + 10,
      left: Math.max(0, Math.min((percentAt(each.atMs, range) * width) / 100, width - labelWidth(each.name) - 10)),
    }))
    const rows = rowsFor(labels)
    return {
      labels: labels.map((each, index) => ({ ...each, row: rows[index]! })),
      heightPx: ROW_PX * (Math.max(-1, ...rows) + 1),
    }
  }
</script>

<div class="chart" role="img" aria-label={label} data-testid="time-lanes" style:--lane="{laneHeightPx}px">
  <div style:padding-top="{above.heightPx}px">
    {#each lanes as { id, name, color, values, format } (id)}
      <p class="name" data-testid="lane-{id}">
        <strong><i style:background={color}></i>{name}</strong>
        <small>
          {pointed >= 0
            ? format(values[pointed] ?? 0)
            : values.some((value) => value > 0)
              ? i18n.messages.drills.run.upTo(format(Math.max(...values)))
              : '–'}
        </small>
      </p>
    {/each}
  </div>
  <div
    class="plot"
    role="presentation"
    bind:clientWidth={width}
    onpointermove={(event) => (pointedMs = range.fromMs + (pointOf(event).x / width) * (range.toMs - range.fromMs))}
    onpointerleave={() => (pointedMs = undefined)}
  >
    <div class="names" style:height="{above.heightPx}px">
      {#each above.labels as { atMs, row }, index (index)}<i
          class="moment"
          style:left={at(atMs)}
          style:top="{row * ROW_PX}px"
        ></i>{/each}
      {#each above.labels as { name, left, row }, index (index)}<span
          class="flag"
          data-testid="moment"
          style:left="{left + 1}px"
          style:top="{row * ROW_PX}px"
        >
          {name}
        </span>{/each}
    </div>
    <div class="lanes">
      {#each bands as { fromMs, toMs, color }, index (index)}<i
          class="band"
          style:left={at(fromMs)}
          style:width="{percentAt(toMs, range) - percentAt(fromMs, range)}%"
          style:color
        ></i>{/each}
      {#each lanes as { id, color, values, most } (id)}
        <svg viewBox="0 0 100 100" preserveAspectRatio="none">
          <path d={barsPath(values, startsMs, stretchMs, range, most ?? Math.max(...values))} style:fill={color} />
        </svg>
      {/each}
      {#each moments as { atMs }, index (index)}<i class="moment" style:left={at(atMs)}></i>{/each}
      {#if pointedMs !== undefined}<i class="moment pointer" style:left={at(pointedMs)}></i>{/if}
    </div>
    <div class="names" style:height="{ROW_PX}px">
      {#each ticksIn(range, width / 80) as tickMs (tickMs)}<span class="tick" style:left={at(tickMs)}>
          {formatTick(tickMs)}
        </span>{/each}
    </div>
    <div class="names" style:height="{below.heightPx}px">
      {#each below.labels as { name, color, left, row }, index (index)}<span
          class="band-name"
          data-testid="band"
          style:left="{left}px"
          style:top="{row * ROW_PX}px"
          style:color
        >
          {name}
        </span>{/each}
    </div>
  </div>
</div>

<style>
  .chart {
    display: grid;
    grid-template-columns: 124px minmax(0, 1fr);
    gap: var(--space-2);
    padding-right: var(--space-3);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  .name {
    display: grid;
    align-content: end;
    height: var(--lane);
    line-height: 1.25;
  }

  .name i {
    display: inline-block;
    width: 8px;
    height: 8px;
    margin-right: 6px;
    border-radius: 2px;
  }

  small {
    padding-left: 14px;
    color: var(--ink-soft);
    font-size: inherit;
  }

  .names,
  .lanes,
  svg {
    position: relative;
  }

  svg {
    display: block;
    width: 100%;
    height: var(--lane);
    padding-top: 6px;
    border-bottom: 1px solid var(--line-strong);
    shape-rendering: crispedges;
  }

  .plot i,
  span {
    position: absolute;
    top: 0;
  }

  .plot i {
    bottom: 0;
  }

  .band {
    min-width: 3px;
    background: color-mix(in srgb, currentcolor 13%, transparent);
  }

  .moment {
    border-left: 1px dashed var(--ink);
  }

  .pointer {
    border-left: 1px solid var(--ink-faint);
  }

  .flag {
    padding: 0 3px;
    background: var(--surface);
  }

  .tick {
    color: var(--ink-soft);
    transform: translateX(-50%);
  }

  .band-name {
    font-weight: 600;
  }
</style>
