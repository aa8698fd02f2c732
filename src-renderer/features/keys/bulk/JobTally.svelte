<script lang="ts">
  import type { JobReport, NodeTally } from '../../../../src-main/contract/bulk.ts'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { isRunning } from './bulk.svelte.ts'

  const { job }: { job: JobReport } = $props()
  const OUTCOMES = ['done', 'gone', 'skipped', 'failed', 'unknown'] as const
  const i18n = getLanguage()
  const text = $derived(i18n.messages.bulk)
  const names = $derived({ ...text.outcomes, done: text.done[job.order.kind] })
  const showsLeft = $derived(job.order.kind === 'delete' && !isRunning(job))
</script>

{#snippet counts(tally: Omit<NodeTally, 'node' | 'leftCount'>)}
  {#each OUTCOMES as outcome (outcome)}
    <td
      data-testid="bulk-{outcome}"
      class={{
        'text-faint': tally[outcome] === 0,
        bad: tally[outcome] > 0 && (outcome === 'failed' || outcome === 'unknown'),
      }}
    >
      {formatCount(tally[outcome])}
    </td>
  {/each}
{/snippet}

<table aria-label={text.perNode}>
  <thead class="text-note">
    <tr>
      <th scope="col">{text.node}</th>
      {#each OUTCOMES as outcome (outcome)}<th scope="col">{names[outcome]}</th>{/each}
      {#if showsLeft}<th scope="col">{names.left}</th>{/if}
    </tr>
  </thead>
  <tbody>
    {#each job.nodes as row, at (at)}
      <tr data-testid="bulk-node" data-port={row.node?.port}>
        <th scope="row">
          {#if row.node === undefined}{text.noNode}{:else}<NodeTag node={row.node} />{/if}
        </th>
        {@render counts(row)}
        {#if showsLeft}<td
            data-testid="bulk-left"
            class={{ 'text-faint': !row.leftCount, bad: (row.leftCount ?? 0) > 0 }}
          >
            {row.leftCount === undefined ? text.notChecked : formatCount(row.leftCount)}
          </td>{/if}
      </tr>
    {/each}
  </tbody>
  <tfoot class="text-strong">
    <tr data-testid="bulk-total">
      <th scope="row">{text.total}</th>
      {@render counts(job.total)}
      {#if showsLeft}<td></td>{/if}
    </tr>
  </tfoot>
</table>
{#if job.total.gone + job.total.unknown > 0}<p class="text-note">
    {job.total.gone > 0 ? text.goneHint : ''}
    {job.total.unknown > 0 ? text.unknownHint : ''}
  </p>{/if}

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    font-variant-numeric: tabular-nums;
    table-layout: fixed;
  }

  th,
  td {
    padding: 3px 0 3px var(--space-3);
    font-weight: inherit;
    text-align: right;
    white-space: nowrap;
  }

  th:first-child {
    width: 28%;
    padding-left: 0;
    text-align: left;
  }

  thead,
  tbody {
    border-bottom: 1px solid var(--line);
  }

  .bad {
    color: var(--bad);
    font-weight: 600;
  }
</style>
