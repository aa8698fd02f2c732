<script lang="ts">
  import type { ReshardingReport } from '../../../src-main/contract/model.ts'
  import FindingCard from '../../ui/FindingCard.svelte'
  import { formatCount, formatDuration } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import ClientCells, { CLIENT_COLUMNS } from './ClientCells.svelte'
  import MetricTable from './MetricTable.svelte'
  import TimeLanes, { type Lane } from './TimeLanes.svelte'

  const { report }: { report: ReshardingReport } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.drills.resharding)
  const { stretches, stretchMs, wrongKeys } = $derived(report)
  const PHASES = ['before', 'moving', 'after'] as const
  const moving = $derived(stretches.filter(({ phase }) => phase === 'moving'))
  const errorKinds = $derived(Object.entries(report.errorKinds))

  const lanes = $derived.by((): Lane[] => {
    const format = (count: number): string =>
      i18n.messages.drills.run.perSecond(formatCount(Math.round((count * 1000) / stretchMs)))
    const counted = (id: 'operations' | 'errors' | 'moved' | 'ask', color: string): Lane => ({
      id,
      name: text.figures[id],
      color,
      values: stretches.map((each) => each[id]),
      format,
    })
    return [
      {
        id: 'slots',
        name: text.slotsMoved,
        color: 'var(--muted)',
        values: stretches.map(({ slotsMoved }) => slotsMoved),
        format: formatCount,
        most: report.slotCount,
      },
      counted('operations', 'var(--accent)'),
      {
        id: 'latency',
        name: text.latency,
        color: 'var(--warn)',
        values: stretches.map(({ p99Ms }) => p99Ms),
        format: formatDuration,
      },
      counted('moved', 'var(--redirect)'),
      counted('ask', 'var(--ask)'),
      counted('errors', 'var(--bad)'),
    ]
  })
</script>

{#if stretches.length > 0}
  <TimeLanes
    label={text.chart}
    startsMs={stretches.map(({ fromMs }) => fromMs)}
    {stretchMs}
    {lanes}
    bands={moving.length === 0
      ? []
      : [
          {
            fromMs: moving[0]!.fromMs,
            toMs: moving.at(-1)!.fromMs + stretchMs,
            name: text.phases.moving,
            color: 'var(--ink-soft)',
          },
        ]}
    laneHeightPx={42}
  />
{/if}
<MetricTable
  label={text.phase}
  words={[text.phase]}
  numbers={CLIENT_COLUMNS.map((column) => text.figures[column])}
  testId="phases"
>
  <tbody>
    {#each PHASES as phase (phase)}
      <tr data-testid="phase-{phase}">
        <th scope="row">{text.phases[phase]}</th><ClientCells figures={report.phases[phase]} />
      </tr>
    {/each}
  </tbody>
</MetricTable>
{#if errorKinds.length > 0}
  <FindingCard tone="warn" code="errors">
    <strong>
      {text.figures.errors}{i18n.messages.app.colon}{errorKinds
        .map(([kind, count]) => `${kind} × ${formatCount(count)}`)
        .join(i18n.messages.faults.comma)}
    </strong>
  </FindingCard>
{/if}
{#if wrongKeys !== undefined}
  <FindingCard tone={wrongKeys === 0 ? 'ok' : 'bad'} code={wrongKeys === 0 ? 'keys-right' : 'keys-wrong'}>
    <strong>{wrongKeys === 0 ? text.allRight : text.someWrong(formatCount(wrongKeys))}</strong>
  </FindingCard>
{/if}
<p class="note">{text.redirects}</p>
