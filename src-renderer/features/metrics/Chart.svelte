<script lang="ts">
  import { onMount } from 'svelte'
  import NodeTag from '../../ui/NodeTag.svelte'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import Term from '../../ui/Term.svelte'
  import { formatTimeOfDay, type ChartKind } from './metric-charts.ts'
  import { formatAddress } from '../../../src-main/shared/address.ts'
  import { metricsAt, linesOf } from './metric-rounds.ts'
  import type { TermId } from '../learn/terms.ts'
  import { percentAt } from './time-chart.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import type { MetricCharts } from './metric-charts.svelte.ts'
  import type { ChartEvent } from './chart-events.ts'
  import type { Plot } from './plot.ts'

  interface Props {
    kind: ChartKind
    charts: MetricCharts
    events: readonly ChartEvent[]
    /** The value is that of a process which several nodes may share. */
    isOfProcess: boolean
  }
  const { kind, charts, events, isOfProcess }: Props = $props()
  const app = getApp()
  const text = $derived(app.messages.figures.charts)
  const title = $derived(isOfProcess ? text.processTitle : text.titles[kind.id])
  const TERMS: Partial<Record<ChartKind['id'], TermId>> = { hits: 'hit-rate', lag: 'lag', evictions: 'eviction' }
  const term = $derived(TERMS[kind.id])
  const EDGES_PX = { top: 8, right: 22, bottom: 22, left: 52 }
  const POINTS_A_CHART = 6000
  const MIN_POINTS = 30
  const MAX_READ_OUT = 8
  const READ_OUT_PX = 260
  let element: HTMLElement
  let widthPx = $state(0)
  let heightPx = $state(0)
  let plot = $state.raw<Plot>()
  let loadFailure = $state<string>()
  let isEmpty = $state(false)
  /** Set while the pointer is on this chart. */
  let readOutSide = $state<'left' | 'right'>()

  /** The worst first. */
  const values = $derived(
    charts.drawn
      .flatMap((node) => {
        const figures = metricsAt(charts.round, formatAddress(node))
        const value = figures ? kind.of(figures) : undefined
        return value === undefined ? [] : [{ node, value }]
      })
      .sort((a, b) => (kind.isLowBad ? a.value - b.value : b.value - a.value)),
  )
  const cursorPercent = $derived(charts.cursor && percentAt(charts.cursor.atMs, charts.range))
  const emptyText = $derived.by(() => {
    if (kind.id === 'lag' && !charts.drawn.some(({ role }) => role === 'replica')) return text.noReplicas
    const isTold = (address: string): boolean => metricsAt(charts.rounds.at(-1), address)?.evictionsPerS !== undefined
    return kind.id === 'hits' && charts.drawn.map(formatAddress).some(isTold) ? text.noReads : text.nothing
  })

  onMount(() => {
    import('./plot.ts').then(
      ({ Plot }) => (plot = element && new Plot(element, kind)),
      (error: unknown) => (loadFailure = String(error)),
    )
    return () => plot?.destroy()
  })

  // Each chart is drawn in a task of its own: all at once would hold up the page.
  $effect(() => {
    const {
      drawn: nodes,
      rounds,
      range,
      seen: { longestStepMs },
    } = charts
    const [target, frame] = [plot, { widthPx, heightPx, edgesPx: EDGES_PX, theme: app.theme.shown }]
    if (target === undefined || widthPx === 0) return
    const timer = setTimeout(() => {
      const mostPoints = Math.max(MIN_POINTS, Math.min(frame.widthPx, POINTS_A_CHART / nodes.length))
      const lines = linesOf(rounds, nodes.map(formatAddress), kind, { mostPoints, longestStepMs })
      isEmpty = lines.values.every((line) => line.every((value) => value === null))
      target.draw({ ...frame, nodes, lines, range })
    })
    return () => clearTimeout(timer)
  })

  function point({ currentTarget, clientX }: PointerEvent & { currentTarget: HTMLElement }) {
    const { left, width } = currentTarget.getBoundingClientRect()
    const { fromMs, toMs } = charts.range
    charts.pointedMs = fromMs + Math.max(0, (clientX - left) / width) * (toMs - fromMs)
    readOutSide = left + width + READ_OUT_PX < innerWidth ? 'right' : 'left'
  }
</script>

<figure data-testid="chart-{kind.id}">
  <figcaption>
    <strong class="truncate">
      {#if term === undefined}{title}{:else}<Term {term} text={title} />{/if}
    </strong>
    {#if values[0] && (isOfProcess || (values.length > 1 && values[0].value === values.at(-1)?.value))}
      <span>
        {#if !isOfProcess}<span class="each">{text.each}</span>{/if}{kind.format(values[0].value)}
      </span>
    {:else if values[0]}
      {const { node, value } = $derived(values[0])}
      <span
        class="worst"
        title="{kind.isLowBad ? text.lowest : text.highest}: {formatAddress(node)}"
        data-testid="chart-worst"
      >
        {#if values.length > 1}<span class="which">{kind.isLowBad ? text.lowest : text.highest}</span>{/if}
        <ShardBadge letter={node.shard} colorIndex={node.colorIndex} hollow={node.role === 'replica'} />{kind.format(
          value,
        )}
      </span>
    {/if}
  </figcaption>
  <div
    class="picture"
    role="img"
    aria-label={text.picture(title)}
    bind:clientWidth={widthPx}
    bind:clientHeight={heightPx}
  >
    <div class="canvas" bind:this={element}></div>
    {#if kind.id === 'hits' && !isEmpty}<small
        class="own"
        style:inset="auto {EDGES_PX.right}px {EDGES_PX.bottom + 2}px {EDGES_PX.left + 4}px"
        data-testid="chart-own-hits"
      >
        {text.ownHits}
      </small>{/if}
    <div
      class="over"
      role="presentation"
      data-testid="chart-area"
      style:inset="{EDGES_PX.top}px {EDGES_PX.right}px {EDGES_PX.bottom}px {EDGES_PX.left}px"
      onpointermove={point}
      onpointerdown={(event) => (point(event), (charts.pinnedMs = charts.cursor?.atMs))}
      onpointerleave={() => (charts.pointedMs = readOutSide = undefined)}
    >
      {#if loadFailure !== undefined}<p>{text.notLoaded(loadFailure)}</p>{:else if isEmpty}<p>{emptyText}</p>{/if}
      {#each events as event, at (at)}<div
          class="event {event.kind}"
          data-testid="chart-event"
          style:left="{percentAt(event.atMs, charts.range)}%"
        ></div>{/each}
      {#if cursorPercent !== undefined}<div
          class="cursor"
          data-testid="chart-cursor"
          style:left="{cursorPercent}%"
        ></div>{/if}
      {#if readOutSide && charts.cursor && values.length > 0}
        <div
          class="read-out"
          data-testid="chart-read-out"
          style:left={readOutSide === 'right' ? `${cursorPercent}%` : undefined}
          style:right={readOutSide === 'left' ? `${100 - cursorPercent!}%` : undefined}
        >
          <strong>{formatTimeOfDay(charts.cursor.atMs)}</strong>
          {#each values.slice(0, MAX_READ_OUT) as { node, value }, at (at)}<div>
              <NodeTag {node} />{kind.format(value)}
            </div>{/each}
          {#if values.length > MAX_READ_OUT}{app.messages.figures.table.moreNodes(values.length - MAX_READ_OUT)}{/if}
        </div>
      {/if}
    </div>
  </div>
</figure>

<style>
  figure {
    min-width: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
  }

  .own {
    position: absolute;
    color: var(--ink-soft);
    font-size: var(--text-small);
    line-height: 1.2;
  }

  figcaption {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-1);
    height: 32px;
    padding: 4px var(--space-2) 0 10px;
    font-size: var(--text-small);
    white-space: nowrap;
    container-type: inline-size;
  }

  strong {
    font-weight: 600;
  }

  .worst {
    display: flex;
    align-items: center;
    gap: 5px;
  }

  .each {
    margin-right: 5px;
  }

  .each,
  .which {
    color: var(--ink-faint);
  }

  @container (width < 230px) {
    .which {
      display: none;
    }
  }

  .picture {
    position: relative;
    height: clamp(96px, 18vh, 240px);
  }

  .canvas {
    position: absolute;
    inset: 0;
    overflow: hidden;
  }

  .over {
    position: absolute;
    display: grid;
    place-items: center;
    cursor: crosshair;
  }

  p {
    padding: 0 4px;
    background: var(--surface);
    color: var(--ink-faint);
    font-size: var(--text-small);
    text-align: center;
  }

  .cursor,
  .event {
    position: absolute;
    inset-block: 0;
    border-left: 1px solid var(--ink-soft);
    pointer-events: none;
  }

  .event {
    border-left: 2px dotted var(--accent);
  }

  .event.failover {
    border-left: 2px dashed var(--warn);
  }

  .read-out {
    position: absolute;
    top: 0;
    z-index: 2;
    display: grid;
    gap: 3px;
    margin: 0 var(--space-3);
    padding: var(--space-2);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
    box-shadow: var(--shadow-large);
    font-size: var(--text-small);
    white-space: nowrap;
    pointer-events: none;
  }

  .read-out div {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-3);
  }
</style>
