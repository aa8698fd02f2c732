<script lang="ts">
  import { onMount, untrack } from 'svelte'
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import Failure from '../../ui/Failure.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { nextTask } from '../../ui/next-task.ts'
  import { CHARTS, formatTimeOfDay } from './metric-charts.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { historyOf } from '../change/change-history.ts'
  import { eventsIn, jobsWritingTo } from './chart-events.ts'
  import { ROLE_CHOICES, SPANS_MS } from './metric-charts.svelte.ts'
  import Chart from './Chart.svelte'
  import Remark from './Remark.svelte'
  import Silences from './Silences.svelte'
  import ValuesTable from './ValuesTable.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const text = $derived(app.messages.figures.charts)
  const charts = app.metrics.chartsOf(untrack(() => connection.connectionId))
  const sharesProcess = $derived(charts.listed.some((watched) => watched.sharesProcess))
  const lastIndex = $derived(charts.rounds.length - 1)
  const changes = $derived(historyOf(app.changes.of(connection.connectionId)))
  const jobs = $derived(jobsWritingTo(connection.connectionId, app.bulk.jobs))
  const events = $derived(
    eventsIn(charts.range, app.timeLine.of(connection.connectionId).entries, { changes, jobs }, app.messages),
  )

  onMount(() => {
    void app.timeLine.load(connection.connectionId)
    return charts.follow()
  })

  function pin(index: number) {
    charts.pointedMs = undefined
    charts.pinnedMs = index === lastIndex ? undefined : charts.rounds[index]?.atMs
  }
</script>

<section aria-label={app.messages.figures.pages.charts} data-testid="figures-charts">
  {#if charts.failure}<Failure failure={charts.failure} />{/if}
  {#if charts.round}
    <div class="content">
      <div class="bar flex-wrap">
        <div class="segmented" role="group" aria-label={text.span}>
          {#each SPANS_MS as spanMs (spanMs)}<button
              type="button"
              aria-pressed={charts.spanMs === spanMs}
              onclick={() => (charts.spanMs = spanMs)}
            >
              {text.spanName(spanMs / 60_000)}
            </button>{/each}
        </div>
        <div class="segmented" role="group" aria-label={text.nodes}>
          {#each ROLE_CHOICES as role (role)}<button
              type="button"
              data-testid="figures-role-{role}"
              aria-pressed={charts.role === role}
              onclick={() => (charts.role = role)}
            >
              {text.roles[role]}
            </button>{/each}
        </div>
        <label>
          {text.moment}
          <input
            type="range"
            data-testid="figures-slider"
            min="0"
            max={lastIndex}
            value={charts.rounds.indexOf(charts.round)}
            aria-valuetext={formatTimeOfDay(charts.round.atMs)}
            oninput={({ currentTarget }) => pin(currentTarget.valueAsNumber)}
          />
        </label>
        <button
          type="button"
          class={['button', { primary: charts.isPaused }]}
          data-testid="figures-pause"
          onclick={() => charts.togglePause()}
        >
          <Icon name={charts.isPaused ? 'play' : 'pause'} size={14} />{charts.isPaused ? text.resume : text.pause}
        </button>
      </div>
      <Silences silences={charts.seen.silences} nodeCount={charts.seen.nodes.length} />
      <div class="charts">
        {#each CHARTS as kind (kind.id)}<Chart
            {kind}
            {charts}
            {events}
            isOfProcess={kind.id === 'cpu' && sharesProcess}
          />{/each}
      </div>
      {#if events.length > 0}
        <ul class="flex-row flex-wrap" aria-label={text.events} data-testid="figures-events">
          {#each events as { kind, atMs, text: words }, at (at)}<li>
              <button type="button" class="icon-button" onclick={() => (charts.pinnedMs = atMs)}>
                <span class="sign {kind}"></span>{formatTimeOfDay(atMs)}
                {words}
              </button>
            </li>{/each}
        </ul>
      {/if}
      <!-- The table is built a task after the charts, for both at once take a slow machine a tenth of a second. -->
      {#await nextTask() then}<ValuesTable {charts} />{/await}
      <Remark text={text.cost(Math.round(charts.seen.everyMs / 1000))} />
      <Remark text={text.ownHitsWhy} />
      {#if sharesProcess}<Remark text={text.shared} />{/if}
    </div>
  {:else if !charts.failure}
    <EmptyState icon="chart" title={app.messages.figures.table.asking} />
  {/if}
</section>

<style>
  section {
    position: relative;
    height: 100%;
    padding: var(--space-3) var(--space-4);
    overflow-y: auto;
    container-type: inline-size;
  }

  .content {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
  }

  .bar,
  label {
    display: flex;
    align-items: center;
    gap: var(--space-2) var(--space-3);
  }

  label {
    flex: 1 1 160px;
    color: var(--ink-soft);
    font-size: var(--text-small);
    white-space: nowrap;
  }

  input {
    flex: 1;
    min-width: 0;
    accent-color: var(--accent);
  }

  .sign {
    height: 14px;
    border-left: 2px dotted var(--accent);
  }

  .sign.failover {
    border-left: 2px dashed var(--warn);
  }

  .charts {
    display: grid;
    grid-template-columns: repeat(5, 1fr);
    gap: var(--space-2);
  }

  @container (width < 1000px) {
    .charts {
      grid-template-columns: repeat(4, 1fr);
    }
  }

  @container (width < 740px) {
    .charts {
      grid-template-columns: repeat(2, 1fr);
    }
  }
</style>
