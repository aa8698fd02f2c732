<script lang="ts">
  import type { JobReport, Problem } from '../../../../src-main/contract/bulk.ts'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import DataTable from '../../../ui/DataTable.svelte'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getBulk } from './bulk.svelte.ts'

  const { job }: { job: JobReport } = $props()
  const i18n = getLanguage()
  const bulk = getBulk()
  const text = $derived(i18n.messages.bulk)
  const asked = $derived(`${job.listedCount} ${job.state}`)
  const jobId = $derived(job.jobId)
  let isOpen = $state(false)
  let problems = $state.raw<readonly Problem[]>([])

  $effect(() => {
    const askedFor = asked
    if (isOpen)
      void bulk
        .problemsOf(jobId)
        .then((listed) => (problems = askedFor === asked || problems.length === 0 ? listed : problems))
  })
</script>

<details bind:open={isOpen}>
  <summary data-testid="bulk-problems">{text.problems(formatCount(job.listedCount + job.unlistedCount))}</summary>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls, so the keyboard must reach it) -->
  <div class="rows" tabindex="0" role="group" aria-label={text.problems(formatCount(problems.length))}>
    <DataTable fixed padding="3px 8px 3px 0">
      <thead>
        <tr>
          <th class="key">{text.key}</th><th class="node">{text.node}</th><th class="outcome">{text.outcome}</th><th>
            {text.reason}
          </th>
        </tr>
      </thead>
      <tbody>
        {#each problems as { key, line, node, outcome, reason }, at (at)}
          <tr data-testid="bulk-problem">
            <td class="truncate" title={key}>
              {#if line !== undefined}<span class="line">{text.line(formatCount(line))}</span>{/if}<code>
                <bdi>{key}</bdi>
              </code>
            </td>
            <td class="truncate">
              {#if node !== undefined}<NodeTag {node} />{/if}
            </td>
            <td class={{ bad: outcome !== 'skipped' }}>{text.outcomes[outcome]}</td>
            <td>{i18n.messages.render(reason)}</td>
          </tr>
        {/each}
      </tbody>
    </DataTable>
  </div>
  {#if problems.length > 0 && job.listedCount > problems.length}
    <p>
      {text.moreInReport(formatCount(problems.length), formatCount(job.listedCount))}
      {job.unlistedCount > 0 ? text.unlisted(formatCount(job.unlistedCount)) : ''}
    </p>
  {/if}
</details>

<style>
  summary {
    font-weight: 500;
    cursor: pointer;
  }

  .rows {
    max-height: 260px;
    margin-top: var(--space-2);
    overflow: auto;
  }

  th,
  td {
    overflow-wrap: anywhere;
    vertical-align: top;
  }

  p,
  .line {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .key {
    width: 30%;
  }

  .node {
    width: 156px;
  }

  .outcome {
    width: 80px;
  }

  .line {
    margin-right: var(--space-2);
  }

  .bad {
    color: var(--bad);
  }

  p {
    margin-top: var(--space-2);
  }
</style>
