<script lang="ts">
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { isOfKind, type RunOf } from './runs.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import NumberField from '../change/NumberField.svelte'
  import ClientCells, { CLIENT_COLUMNS } from './ClientCells.svelte'
  import MetricTable from './MetricTable.svelte'
  import ReshardingReport from './ReshardingReport.svelte'
  import RunLink from './RunLink.svelte'
  import RunSheet from './RunSheet.svelte'
  import { getDrills } from './drills.svelte.ts'

  const drills = getDrills()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.drills.resharding)
  const HABITS = ['learns', 'reloads', 'forgets'] as const
  const form = $derived(drills.resharding)
  const run = $derived(drills.shown('resharding'))
  const finished = $derived(
    drills.runs
      .filter((each) => isOfKind(each, 'resharding'))
      .filter(({ status }) => status === 'done')
      .toReversed(),
  )

  function titleOf({ settings: { slotCount, keyCount, habit } }: RunOf<'resharding'>): string {
    return text.title(formatCount(slotCount), formatCount(keyCount), text.habits[habit])
  }
</script>

<RunSheet
  heading={text.heading}
  lead={text.lead}
  settings={{ ...form, kind: 'resharding', engine: drills.engine }}
  {run}
  title={run === undefined ? '' : titleOf(run)}
>
  {#snippet fields()}
    <NumberField
      label={text.slots}
      value={form.slotCount}
      least={1}
      most={5000}
      testId="run-slots"
      onchoose={(value) => (drills.resharding.slotCount = value!)}
    />
    <NumberField
      label={text.keys}
      value={form.keyCount}
      least={1000}
      most={1_000_000}
      testId="run-keys"
      onchoose={(value) => (drills.resharding.keyCount = value!)}
    />
    <label class="field">
      <span>{text.habit}</span>
      <select class="input" data-testid="run-habit" bind:value={drills.resharding.habit}>
        {#each HABITS as habit (habit)}<option value={habit}>{text.habits[habit]}</option>{/each}
      </select>
    </label>
  {/snippet}
  {#snippet report()}
    {#if run?.report !== undefined}<ReshardingReport report={run.report} />{/if}
  {/snippet}
  {#snippet earlier()}
    {#if finished.length > 0}
      <MetricTable
        label={i18n.messages.drills.run.earlier}
        isHeaded
        note={text.whileMoving}
        words={[i18n.messages.drills.run.engine, i18n.messages.drills.stopwatch.what]}
        numbers={CLIENT_COLUMNS.map((column) => text.figures[column])}
        testId="resharding-runs"
      >
        <tbody>
          {#each finished as each (each.runId)}
            <tr>
              <td><RunLink run={each} shown={run} /></td><td>{titleOf(each)}</td><ClientCells
                figures={each.report?.phases.moving}
              />
            </tr>
          {/each}
        </tbody>
      </MetricTable>
    {/if}
  {/snippet}
</RunSheet>
