<script lang="ts">
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import NumberField from '../change/NumberField.svelte'
  import ReadingsTable from './ReadingsTable.svelte'
  import RunSheet from './RunSheet.svelte'
  import StopwatchChart from './StopwatchChart.svelte'
  import { getDrills } from './drills.svelte.ts'

  const drills = getDrills()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.drills.stopwatch)
  const FAULTS = ['kill', 'pause', 'cut'] as const
  const run = $derived(drills.shown('stopwatch'))
</script>

<RunSheet
  heading={text.heading}
  lead={text.lead}
  settings={{ ...drills.stopwatch, kind: 'stopwatch', engine: drills.engine }}
  {run}
  title={run === undefined ? '' : text.faults[run.settings.fault]}
>
  {#snippet fields()}
    <label class="field">
      <span>{i18n.messages.drills.run.fault}</span>
      <select class="input" data-testid="run-fault" bind:value={drills.stopwatch.fault}>
        {#each FAULTS as fault (fault)}<option value={fault}>{text.faults[fault]}</option>{/each}
      </select>
    </label>
    <NumberField
      label={i18n.messages.drills.run.nodeTimeout}
      value={drills.stopwatch.nodeTimeoutMs}
      least={500}
      most={30_000}
      unit="ms"
      testId="run-timeout"
      onchoose={(value) => (drills.stopwatch.nodeTimeoutMs = value!)}
    />
  {/snippet}
  {#snippet report()}
    {#if run?.report !== undefined}<StopwatchChart reading={run.report} />{/if}
  {/snippet}
  {#snippet earlier()}<ReadingsTable shown={run} />{/snippet}
</RunSheet>
