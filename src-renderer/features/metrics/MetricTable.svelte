<script lang="ts" generics="R">
  import type { Snippet } from 'svelte'
  import NodeTag from '../../ui/NodeTag.svelte'
  import DataTable from '../../ui/DataTable.svelte'
  import { formatMoment } from './metric-charts.ts'
  import { sortedRows, type Column, type Order } from './metric-table.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import LongText from './LongText.svelte'
  import NodeList from './NodeList.svelte'

  interface Props {
    label: string
    columns: readonly Column<R>[]
    rows: readonly R[]
    order: Order | undefined
    onsort: (order: Order) => void
    /** Rows that follow each other with the same answer belong together. */
    groupOf?: ((row: R) => unknown) | undefined
    /** A control at the start of each row, and its heading. */
    lead?: Snippet<[R]> | undefined
    leadTitle?: string | undefined
  }
  const { label, columns, rows, order, onsort, groupOf, lead, leadTitle }: Props = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.figures.table)
  /** More rows at once would hold up a slow machine for a tenth of a second. */
  const PAGE_ROWS = 25
  const SHORT_LETTERS = 32
  let wantedPage = $state(0)
  let scroller: HTMLElement
  const lastPage = $derived(Math.max(0, Math.ceil(rows.length / PAGE_ROWS) - 1))
  const page = $derived(Math.min(wantedPage, lastPage))
  const sorted = $derived(sortedRows(rows, columns, order))
  const shown = $derived(sorted.slice(page * PAGE_ROWS, (page + 1) * PAGE_ROWS))

  function sortBy({ id, kind }: Column<R>) {
    onsort({
      columnId: id,
      isFalling: order?.columnId === id ? !order.isFalling : kind === 'number' || kind === 'time',
    })
    wantedPage = 0
  }

  function turnTo(wanted: number) {
    wantedPage = Math.max(0, Math.min(lastPage, wanted))
    scroller.scrollTop = 0
  }
</script>

{#snippet value(column: Column<R>, row: R)}
  {#if column.kind === 'node'}
    <NodeTag node={column.of(row)} /><span class="visually-hidden">
      {i18n.messages.figures.sheet.roles[column.of(row).role]}
    </span>
  {:else if column.kind === 'nodes'}
    <NodeList nodes={column.of(row)} />
  {:else if column.kind === 'number' || column.kind === 'time'}
    {const number = $derived(column.of(row))}
    {#if number === undefined}<span title={text.unknown} aria-hidden="true">–</span><span class="visually-hidden">
        {text.unknown}
      </span>{:else}{column.kind === 'time' ? formatMoment(number, Date.now()) : column.format(number)}{/if}
  {:else if column.kind === 'exact'}
    <LongText text={column.of(row)} mostLetters={column.isWide ? 110 : 48} />
  {:else}
    {column.of(row)}
  {/if}
{/snippet}

<div class="figure-table">
  <div class="rows" bind:this={scroller}>
    <DataTable sticky nowrap aria-label={label} data-testid="figures-table">
      <thead>
        <tr>
          {#if lead}<th scope="col" class="lead"><span class="visually-hidden">{leadTitle}</span></th>{/if}
          {#each columns as column (column.id)}
            {const isSorted = $derived(order?.columnId === column.id)}
            <th
              scope="col"
              class={{ number: column.kind === 'number' }}
              aria-sort={isSorted ? (order?.isFalling ? 'descending' : 'ascending') : undefined}
            >
              <button type="button" data-testid="figures-sort-{column.id}" onclick={() => sortBy(column)}>
                {column.title}{#if isSorted}<span aria-hidden="true">{order?.isFalling ? ' ↓' : ' ↑'}</span>{/if}
              </button>
            </th>
          {/each}
        </tr>
      </thead>
      <tbody>
        {#each shown as row, at (at)}
          {const continues = $derived(groupOf !== undefined && at > 0 && groupOf(row) === groupOf(shown[at - 1]!))}
          <tr class={{ continues }}>
            {#if lead}<td class="lead">{@render lead(row)}</td>{/if}
            {#each columns as column (column.id)}
              {const mark = $derived(column.mark?.(row))}
              {const wraps = $derived(
                column.kind === 'nodes' || (column.kind === 'exact' && column.of(row).length > SHORT_LETTERS),
              )}
              <td class={{ number: column.kind === 'number', wraps, wide: 'isWide' in column }} data-column={column.id}>
                <span class={{ 'visually-hidden': continues && column.isOfGroup }}>
                  {@render value(column, row)}{#if mark}<span class="mark">{mark}</span>{/if}
                </span>
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </DataTable>
  </div>
  {#if lastPage > 0}
    <div class="pager">
      <span role="status">
        {text.rows(page * PAGE_ROWS + 1, page * PAGE_ROWS + shown.length, formatCount(rows.length))}
      </span>
      <button type="button" class="icon-button" aria-disabled={page === 0} onclick={() => turnTo(page - 1)}>
        {text.previous}
      </button>
      <button
        type="button"
        class="icon-button"
        data-testid="figures-next"
        aria-disabled={page === lastPage}
        onclick={() => turnTo(page + 1)}
      >
        {text.next}
      </button>
    </div>
  {/if}
</div>

<style>
  .figure-table {
    display: flex;
    flex-direction: column;
    min-height: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
    overflow: hidden;
  }

  .rows {
    position: relative;
    overflow: auto;
  }

  th {
    padding: 0;
  }

  th button {
    width: 100%;
    min-height: 28px;
    padding: 0 6px;
    border: 0;
    background: none;
    color: var(--ink-soft);
    font-weight: 600;
    text-align: inherit;
    outline-offset: -2px;
    cursor: pointer;
  }

  td {
    line-height: 20px;
    vertical-align: top;
  }

  td:first-child,
  th:first-child button {
    padding-left: 10px;
  }

  td:last-child,
  th:last-child button {
    padding-right: 10px;
  }

  td :global(:is(.node-tag, .nodes)) {
    vertical-align: top;
  }

  tr:has(+ .continues) td {
    border-bottom: 0;
  }

  td.number + td:not(.number),
  th.number + th:not(.number) button {
    padding-left: var(--space-4);
  }

  .wraps {
    min-width: 22ch;
    overflow: hidden;
    overflow-wrap: anywhere;
    white-space: normal;
  }

  .wide {
    width: 45%;
    min-width: 30ch;
  }

  .lead {
    width: 30px;
    padding-right: 0;
  }

  /* A button is higher than a line, and must not make its row so. */
  .lead :global(.icon-button) {
    margin-block: -4px;
    vertical-align: top;
  }

  .mark {
    margin-left: 6px;
    padding: 1px 5px;
    border-radius: var(--radius-small);
    background: var(--surface-hover);
    color: var(--ink-soft);
    white-space: nowrap;
  }

  .pager {
    display: flex;
    align-items: center;
    justify-content: end;
    gap: var(--space-2);
    padding: 2px var(--space-2);
    border-top: 1px solid var(--line);
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  [aria-disabled='true'] {
    cursor: default;
    opacity: 0.5;
  }
</style>
