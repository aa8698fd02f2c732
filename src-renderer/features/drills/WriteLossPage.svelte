<script lang="ts">
  import { formatCount, formatMs } from '../../../src-main/shared/format.ts'
  import { isOfKind, type RunOf } from './runs.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import NumberField from '../change/NumberField.svelte'
  import MetricTable from './MetricTable.svelte'
  import RunLink from './RunLink.svelte'
  import RunSheet from './RunSheet.svelte'
  import WriteLossReport from './WriteLossReport.svelte'
  import { getDrills } from './drills.svelte.ts'

  const drills = getDrills()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.drills.loss)
  const words = $derived(i18n.messages.drills.run)
  const FAULTS = ['kill', 'minority-cut', 'slow-replica', 'restart-empty'] as const
  const form = $derived(drills.writeLoss)
  const run = $derived(drills.shown('write-loss'))
  const finished = $derived(
    drills.runs
      .filter((each) => isOfKind(each, 'write-loss'))
      .filter(({ report }) => report?.outcome !== undefined)
      .toReversed(),
  )

  function knobsOf({ settings: { waitReplicas, minReplicasToWrite } }: RunOf<'write-loss'>): string {
    return (
      [...(waitReplicas > 0 ? [text.wait] : []), ...(minReplicasToWrite > 0 ? [text.minReplicas] : [])].join(' + ') ||
      text.noKnobs
    )
  }
</script>

<RunSheet
  heading={text.heading}
  lead={text.lead}
  settings={{ ...form, kind: 'write-loss', engine: drills.engine }}
  {run}
  title={run === undefined ? '' : `${text.faults[run.settings.fault]} · ${knobsOf(run)}`}
>
  {#snippet fields()}
    <label class="field">
      <span>{words.fault}</span>
      <select class="input" data-testid="run-fault" bind:value={drills.writeLoss.fault}>
        {#each FAULTS as fault (fault)}<option value={fault}>{text.faults[fault]}</option>{/each}
      </select>
    </label>
    <NumberField
      label={words.nodeTimeout}
      value={form.nodeTimeoutMs}
      least={500}
      most={30_000}
      unit="ms"
      testId="run-timeout"
      onchoose={(value) => (drills.writeLoss.nodeTimeoutMs = value!)}
    />
  {/snippet}
  {#snippet notes()}
    <div class="knobs">
      <p class="note">{text.faultHints[form.fault]}</p>
      <label class="check">
        <input
          type="checkbox"
          data-testid="run-wait"
          bind:checked={() => form.waitReplicas > 0, (isOn) => (drills.writeLoss.waitReplicas = Number(isOn))}
        /><span><strong>{text.wait}</strong><br />{text.waitHint}</span>
      </label>
      <label class="check">
        <input
          type="checkbox"
          data-testid="run-min-replicas"
          bind:checked={
            () => form.minReplicasToWrite > 0, (isOn) => (drills.writeLoss.minReplicasToWrite = Number(isOn))
          }
        /><span><strong>{text.minReplicas}</strong><br />{text.minReplicasHint}</span>
      </label>
    </div>
  {/snippet}
  {#snippet report()}
    {#if run?.report !== undefined}<WriteLossReport report={run.report} />{/if}
  {/snippet}
  {#snippet earlier()}
    {#if finished.length > 0}
      <MetricTable
        label={words.earlier}
        isHeaded
        words={[words.engine, words.fault, text.knobs, text.columns.window]}
        numbers={[words.nodeTimeout, text.acknowledged, text.lostShort, text.failed]}
        testId="loss-runs"
      >
        <tbody>
          {#each finished as each (each.runId)}
            {const { acknowledged, failed, outcome } = $derived(each.report!)}
            <tr>
              <td><RunLink run={each} shown={run} /></td>
              <td>{text.faults[each.settings.fault]}</td>
              <td>{knobsOf(each)}</td>
              <td>
                {outcome!.windows
                  .filter(({ lost }) => lost > 0)
                  .map(({ window }) => text.windows[window])
                  .join(i18n.messages.faults.comma) || '–'}
              </td>
              <td class="number">{formatMs(each.settings.nodeTimeoutMs)}</td>
              <td class="number">{formatCount(acknowledged)}</td>
              <td class={['number', { bad: outcome!.lost > 0 }]} data-testid="lost">{formatCount(outcome!.lost)}</td>
              <td class="number">{formatCount(failed)}</td>
            </tr>
          {/each}
        </tbody>
      </MetricTable>
    {/if}
  {/snippet}
</RunSheet>

<style>
  .knobs {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(220px, 1fr));
    gap: var(--space-2) var(--space-4);
  }
</style>
