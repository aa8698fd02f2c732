<script lang="ts">
  import type { LossWindow, WriteLossReport } from '../../../src-main/contract/model.ts'
  import FindingCard from '../../ui/FindingCard.svelte'
  import { formatCount, formatMs } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import Figures from './Metrics.svelte'
  import MetricTable from './MetricTable.svelte'
  import TimeLanes, { type Lane } from './TimeLanes.svelte'

  const { report }: { report: WriteLossReport } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.drills.loss)
  const { stretches, stretchMs, outcome } = $derived(report)
  const WINDOW_COLORS: Readonly<Record<LossWindow, string>> = {
    'not-replicated': 'var(--redirect)',
    minority: 'var(--warn)',
    'stale-route': 'var(--ask)',
    'restarted-empty': 'var(--warn)',
    unexplained: 'var(--bad)',
  }

  const lanes = $derived.by((): Lane[] => {
    const format = (count: number): string =>
      i18n.messages.drills.run.perSecond(formatCount(Math.round((count * 1000) / stretchMs)))
    const acknowledged = stretches.map((each) => each.acknowledged)
    return [
      { id: 'acknowledged', name: text.acknowledged, color: 'var(--accent)', values: acknowledged, format },
      {
        id: 'lost',
        name: text.lostShort,
        color: 'var(--bad)',
        values: stretches.map(({ lost }) => lost),
        format,
        most: Math.max(...acknowledged),
      },
      { id: 'failed', name: text.failed, color: 'var(--muted)', values: stretches.map(({ failed }) => failed), format },
    ]
  })
</script>

<Figures
  figures={[
    { id: 'acknowledged', name: text.acknowledged, value: formatCount(report.acknowledged) },
    {
      id: 'lost',
      name: text.lost,
      value: outcome && formatCount(outcome.lost),
      isBad: outcome !== undefined && outcome.lost > 0,
    },
    { id: 'failed', name: text.failed, value: formatCount(report.failed) },
    { id: 'failed-but-kept', name: text.failedButKept, value: outcome && formatCount(outcome.failedButKept) },
  ]}
/>
{#if stretches.length > 0}
  <TimeLanes
    label={text.chart}
    startsMs={stretches.map(({ fromMs }) => fromMs)}
    {stretchMs}
    {lanes}
    bands={(outcome?.windows ?? []).map(({ window, fromMs, toMs }) => ({
      fromMs,
      toMs,
      name: text.windows[window],
      color: WINDOW_COLORS[window],
    }))}
    moments={report.moments.map(({ what, atMs }) => ({ atMs, name: text.moments[what] }))}
    laneHeightPx={52}
  />
{/if}
{#if outcome !== undefined}
  {#if outcome.lost === 0}<FindingCard tone="ok" code="nothing-lost"><strong>{text.allKept}</strong></FindingCard>{/if}
  <ul>
    {#each outcome.windows as { window, fromMs, toMs, lost }, index (index)}
      <li data-testid="window-{window}" data-lost={lost} style:--window={WINDOW_COLORS[window]}>
        <h4>
          <span>{text.windows[window]}</span><span class={{ bad: lost > 0 }}>
            {lost === 0 ? text.noneLost : text.lostCount(formatCount(lost))}
          </span><small>{text.span(formatMs(fromMs), formatMs(toMs))}</small>
        </h4>
        <p>{text.explained[window]}</p>
      </li>
    {/each}
  </ul>
{/if}
<p class="note">{text.failedHint}</p>
{#if outcome !== undefined && outcome.examples.length > 0}
  <details>
    <summary data-testid="loss-examples-toggle">{text.examples}</summary>
    <MetricTable
      label={text.examples}
      words={[text.columns.key, text.columns.value, text.columns.window]}
      numbers={[text.columns.port, text.columns.at]}
      testId="loss-examples"
    >
      <tbody>
        {#each outcome.examples as { key, value, port, atMs, window }, index (index)}
          <tr>
            <td class="mono">{key}</td><td class="mono">{value}</td><td>{text.windows[window]}</td><td class="number">
              {port}
            </td><td class="number">{formatMs(atMs)}</td>
          </tr>
        {/each}
      </tbody>
    </MetricTable>
  </details>
{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(280px, 1fr));
    gap: var(--space-3) var(--space-4);
  }

  li {
    padding-left: var(--space-3);
    border-left: 3px solid var(--window);
  }

  li p {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  h4 {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-3);
    align-items: baseline;
    font-size: var(--text-body);
  }

  h4 :first-child {
    color: var(--window);
  }

  small {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 400;
  }

  .bad {
    color: var(--bad);
  }

  summary {
    font-weight: 600;
    cursor: pointer;
  }

  [open] summary {
    margin-bottom: var(--space-2);
  }
</style>
