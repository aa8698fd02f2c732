<script lang="ts">
  import type { AnswerRow, Answers } from '../../../src-main/contract/model.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import AnswerCell from './AnswerCell.svelte'
  import AnswerNode from './AnswerNode.svelte'
  import DataTable from '../../ui/DataTable.svelte'

  const { answers, rows, connectionId }: { answers: Answers; rows: readonly AnswerRow[]; connectionId: string } =
    $props()
  const text = $derived(getApp().messages.answers)
  /** Drawing a thousand rows for six nodes at once would block the window. */
  const PAGE = 200
  let wanted = $state.raw<{ rows: readonly AnswerRow[]; count: number } | undefined>(undefined)
  const count = $derived(wanted?.rows === rows ? wanted.count : PAGE)
</script>

<DataTable sticky padding="3px 12px">
  <thead>
    <tr>
      <th scope="col">{text.field}</th>
      {#each answers.nodes as node (node.nodeId)}<th scope="col"><AnswerNode {node} {connectionId} /></th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each rows.slice(0, count) as row (row.label)}
      <tr class={{ differs: row.differs }}>
        <th scope="row" class="mono" title={row.label}>
          {#each row.label.split(/(?<=_)/) as part, at (at)}{part}<wbr />{/each}
        </th>
        {#each row.cells as cell, at (at)}<td class={{ odd: row.odd[at] }}>
            <AnswerCell value={cell} odd={row.odd[at] ?? false} />
          </td>{/each}
      </tr>
    {/each}
  </tbody>
</DataTable>
{#if rows.length > count}
  <button type="button" class="button quiet" onclick={() => (wanted = { rows, count: count + PAGE })}>
    {text.more(Math.min(PAGE, rows.length - count))}
  </button>
{/if}

<style>
  th,
  td {
    min-width: 96px;
    max-width: 340px;
    vertical-align: top;
  }

  th:first-child {
    position: sticky;
    left: 0;
    min-width: 216px;
    background: var(--surface);
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }

  thead th:first-child {
    z-index: 2;
    background: var(--surface-sunken);
  }

  .differs th {
    color: var(--ink);
    font-weight: 600;
  }

  .odd {
    background: var(--warn-soft);
  }
</style>
