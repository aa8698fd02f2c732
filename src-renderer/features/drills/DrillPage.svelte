<script lang="ts">
  import { inLanguage } from './drill-words.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import ApplicationFields from './ApplicationFields.svelte'
  import DrillChoice from './DrillChoice.svelte'
  import DrillSteps from './DrillSteps.svelte'
  import ReadingsTable from './ReadingsTable.svelte'
  import RunSheet from './RunSheet.svelte'
  import { getDrills } from './drills.svelte.ts'

  const drills = getDrills()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.drills.drill)
  const run = $derived(drills.shown('drill'))
  const title = $derived(
    run?.report?.title ??
      [...drills.builtIn, drills.own].find((listing) => listing?.yaml === run?.settings.yaml)?.title,
  )
</script>

<RunSheet
  heading={text.heading}
  lead={text.lead}
  settings={drills.chosen && {
    kind: 'drill',
    engine: drills.engine,
    yaml: drills.chosen.yaml,
    isGuided: drills.isGuided,
    application: drills.application.isOn
      ? { port: drills.application.port, healthUrl: drills.application.healthUrl.trim() || undefined }
      : undefined,
  }}
  {run}
  title={title === undefined ? text.choice : inLanguage(title, i18n.tag)}
>
  {#snippet choices()}<DrillChoice />{/snippet}
  {#snippet fields()}
    <label class="field">
      <span>{text.who}</span>
      <select class="input" data-testid="drill-guided" bind:value={drills.isGuided}>
        <option value={true}>{text.guided}</option><option value={false}>{text.unguided}</option>
      </select>
    </label>
  {/snippet}
  {#snippet notes()}<ApplicationFields />{/snippet}
  {#snippet report()}
    {#if run?.report !== undefined}<DrillSteps {run} report={run.report} />{/if}
  {/snippet}
  {#snippet earlier()}<ReadingsTable shown={run} />{/snippet}
</RunSheet>
