<script lang="ts">
  import type { Run } from '../../../src-main/contract/model.ts'
  import { inLanguage } from './drill-words.ts'
  import { formatCount, formatExactly } from '../../../src-main/shared/format.ts'
  import { isOfKind, MARKS, type ReadingRow, readingGroups } from './runs.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import MetricTable from './MetricTable.svelte'
  import RunLink from './RunLink.svelte'
  import { getDrills } from './drills.svelte.ts'

  /** The scores and stopwatch readings of all finished runs, engine beside engine. */
  const { shown }: { shown: Run | undefined } = $props()
  const i18n = getLanguage()
  const drills = getDrills()
  const text = $derived(i18n.messages.drills.stopwatch)
  const groups = $derived(readingGroups(drills.runs))
  /** The first write is where the time without service ends. */
  const STAGES = MARKS.filter((mark) => mark !== 'written')

  function nameOf({ run }: ReadingRow): string {
    return isOfKind(run, 'drill')
      ? inLanguage(run.report!.title, i18n.tag)
      : `${text.faults[run.settings.fault]} · ${formatExactly(run.settings.nodeTimeoutMs)}`
  }

  const count = (timeMs: number | undefined): string => (timeMs === undefined ? '–' : formatCount(Math.round(timeMs)))
</script>

{#if groups.length > 0}
  <MetricTable
    label={i18n.messages.drills.run.earlier}
    isHeaded
    note={text.inMs}
    words={[text.what, i18n.messages.drills.run.engine]}
    numbers={[text.score, ...STAGES.map((mark) => text.marks[mark]), text.withoutService]}
    testId="readings"
  >
    {#each groups as rows (rows[0]!.run.runId)}
      <tbody>
        {#each rows as row, index (row.run.runId)}
          {const { run } = $derived(row)}
          {const score = $derived(isOfKind(run, 'drill') ? run.report : undefined)}
          {const readings = $derived(row.readings.length === 0 ? [undefined] : row.readings)}
          <tr data-engine={run.settings.engine}>
            {#if index === 0}<th scope="rowgroup" rowspan={rows.length}>{nameOf(row)}</th>{/if}
            <td><RunLink {run} {shown} /></td>
            <td class={['number', { bad: score !== undefined && score.metCount < score.checkCount }]}>
              {score === undefined ? '' : `${score.metCount}/${score.checkCount}`}
            </td>
            {#each STAGES as mark (mark)}<td class="number">
                {#each readings as reading, at (at)}<div>{count(reading?.marksMs[mark])}</div>{/each}
              </td>{/each}
            <td class="number">
              {#each readings as reading, at (at)}<div><strong>{count(reading?.withoutServiceMs)}</strong></div>{/each}
            </td>
          </tr>
        {/each}
      </tbody>
    {/each}
  </MetricTable>
{/if}

<style>
  th {
    overflow-wrap: anywhere;
    min-width: 130px;
  }
</style>
