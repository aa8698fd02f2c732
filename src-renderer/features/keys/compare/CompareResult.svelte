<script lang="ts">
  import type { CompareView } from '../../../../src-main/contract/compare.ts'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import Icon from '../../../ui/Icon.svelte'
  import JobProgress from '../../../ui/JobProgress.svelte'
  import NameLink from '../sizes/NameLink.svelte'
  import TableCard from '../sizes/TableCard.svelte'

  const { report }: { report: CompareView } = $props()
  const TONES = { equal: 'text-ok', unsettled: 'text-warn', incomplete: 'text-warn', different: 'text-bad' } as const
  const app = getApp()
  const text = $derived(app.messages.comparing)
  const { state, verdict, summary, differences } = $derived(report)
  const listedCount = $derived(Object.values(report.counts).reduce((sum, count) => sum + count))
  const shown = $derived(
    listedCount > differences.length
      ? text.shown(formatCount(differences.length), formatCount(report.keptCount), formatCount(listedCount))
      : '',
  )
</script>

<div class="stack-1 wrap-anywhere">
  <p role="status" data-testid="compare-summary" data-state={state} data-verdict={verdict}>
    {#if summary === undefined}
      {text.running(formatCount(report.equalKeyCount), formatCount(report.openCount))}
    {:else}
      <strong class={TONES[verdict ?? 'different']}>{app.messages.render(summary)}</strong>
    {/if}
  </p>
  {#if state === 'running'}<JobProgress label={text.start} share={report.doneShare} />{/if}
  <p class="text-soft text-small">{text.sides(report.source, report.target)}</p>
  {#each report.gaps as gap, at (at)}<p class="text-warn" data-testid="compare-gap">
      {app.messages.render(gap)}
    </p>{/each}
  {#each report.remarks as remark, at (at)}<p class="text-soft">{app.messages.render(remark)}</p>{/each}
</div>
{#if differences.length > 0}
  <div class="list">
    <TableCard
      heading={text.differences}
      hint="{text.hint} {shown}"
      testId="compare-differences"
      columns={[[text.columns.kind], [text.columns.db, 'number'], [text.columns.name, 'name'], [text.columns.detail]]}
      isEmpty={false}
      onsave={() => app.comparing.save('csv')}
    >
      {#snippet tools()}
        <button type="button" class="icon-button" aria-label={text.saveJson} onclick={() => app.comparing.save('json')}>
          <Icon name="disk" />JSON
        </button>
      {/snippet}
      {#each differences as { kind, of, db, name, detail }, at (at)}
        <tr data-testid="compare-difference">
          <td>{text.kinds[kind]}</td>
          <td class="number">{of === 'library' ? text.library : db}</td>
          <td class="name"><NameLink {name} /></td>
          <td><div class="detail">{app.messages.render(detail)}</div></td>
        </tr>
      {/each}
    </TableCard>
  </div>
{/if}

<style>
  .list {
    --table-height: max(200px, 100vh - 440px);
  }

  .detail {
    width: max-content;
    max-width: 42vw;
    overflow-wrap: anywhere;
    white-space: normal;
  }
</style>
