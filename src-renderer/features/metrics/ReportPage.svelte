<script lang="ts" generics="A extends { takenAtMs: number; nodeCount: number; silences: readonly Silence[] }, R">
  import { onMount, type Snippet } from 'svelte'
  import type { Result } from '../../../src-main/contract/errors.ts'
  import type { Silence } from '../../../src-main/contract/metrics.ts'
  import type { NodeLabel } from '../../../src-main/contract/model.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import Failure from '../../ui/Failure.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { silenceText } from './metric-words.ts'
  import { formatTimeOfDay } from './metric-charts.ts'
  import { formatAddress } from '../../../src-main/shared/address.ts'
  import {
    matchingRows,
    sheetHeading,
    sheetRemark,
    sheetRow,
    sortedRows,
    type Column,
    type Order,
  } from './metric-table.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { type MetricPage, getMetrics } from './metrics.svelte.ts'
  import MetricTable from './MetricTable.svelte'
  import Remark from './Remark.svelte'
  import Silences from './Silences.svelte'

  /** What a page makes of the nodes' answers. */
  interface Reading {
    readonly nodes: readonly NodeLabel[]
    readonly rows: readonly R[]
    /** Says that the nodes have more rows than these. */
    readonly cut: string | undefined
    readonly empty: string
  }
  interface Props {
    page: MetricPage
    ask: (filter: string) => Promise<Result<A>>
    read: (answer: A) => Reading
    columns: readonly Column<R>[]
    sortedBy?: string
    groupOf?: (row: R) => unknown
    /** Whether `ask` applies the filter, and so finds rows that were cut. */
    isSearched?: boolean
    /** Gets the node that is chosen, if one is. */
    tools?: Snippet<[A, NodeLabel | undefined]>
    /** A control at the start of each row, and its heading. */
    lead?: Snippet<[R]> | undefined
    leadTitle?: string
    remarks?: Snippet<[A]>
  }
  const {
    page,
    ask,
    read,
    columns,
    sortedBy,
    groupOf,
    isSearched = false,
    tools,
    lead,
    leadTitle,
    remarks,
  }: Props = $props()
  const i18n = getLanguage()
  const metrics = getMetrics()
  const text = $derived(i18n.messages.figures.table)
  const TYPING_MS = 400
  let result = $state.raw<Result<A>>()
  let isAsking = $state(false)
  let typed = $state('')
  const filter = $derived(typed.trim())
  let askedFilter = $state('')
  let chosen = $state.raw<NodeLabel>()
  let order = $derived<Order | undefined>(sortedBy === undefined ? undefined : { columnId: sortedBy, isFalling: true })
  const answer = $derived(result?.ok ? result.value : undefined)
  const reading = $derived(answer && read(answer))
  const address = $derived(chosen === undefined ? '' : formatAddress(chosen))
  /** The chosen node stays if it doesn't answer: an action would otherwise go to all others. */
  const nodes = $derived.by(() => {
    const answering = reading?.nodes ?? []
    return chosen === undefined || answering.some((node) => formatAddress(node) === address)
      ? answering
      : [...answering, chosen]
  })
  const rows = $derived(matchingRows(reading?.rows ?? [], columns, filter, address))

  export async function refresh() {
    if (isAsking) return
    isAsking = true
    askedFilter = isSearched ? filter : ''
    result = await ask(askedFilter)
    isAsking = false
  }

  onMount(() => void refresh())

  // The nodes are only asked again if the rows that are here can't answer the filter.
  $effect(() => {
    if (
      !isSearched ||
      isAsking ||
      filter === askedFilter ||
      (reading?.cut === undefined && filter.includes(askedFilter))
    )
      return
    const timer = setTimeout(() => void refresh(), TYPING_MS)
    return () => clearTimeout(timer)
  })

  function save() {
    const words = i18n.messages.figures.sheet
    void metrics.save(`figures-${page}`, [
      sheetHeading(columns, words),
      ...sortedRows(rows, columns, order).map((row) => sheetRow(row, columns, words)),
      ...(answer?.silences ?? []).map((silence) =>
        sheetRemark(silence.node, silenceText(silence, i18n.messages).replace(/[:：]$/, ''), columns, words),
      ),
      ...(reading?.cut === undefined ? [] : [sheetRemark(undefined, reading.cut, columns, words)]),
    ])
  }
</script>

<section aria-label={i18n.messages.figures.pages[page]} aria-busy={isAsking} data-testid="figures-{page}">
  <div class="bar flex-row flex-wrap">
    <input
      class="input"
      type="search"
      maxlength="200"
      placeholder={text.filter}
      aria-label={text.filter}
      data-testid="figures-filter"
      bind:value={typed}
    />
    <select
      class="input"
      aria-label={text.node}
      data-testid="figures-node"
      value={address}
      onchange={({ currentTarget }) => (chosen = nodes[currentTarget.selectedIndex - 1])}
    >
      <option value="">{text.allNodes}</option>
      {#each nodes as node (formatAddress(node))}<option value={formatAddress(node)}>
          {node.shard ?? '?'}
          {formatAddress(node)}
        </option>{/each}
    </select>
    {#if answer}{@render tools?.(answer, chosen)}{/if}
    <div class="end flex-row flex-wrap">
      <span role="status" data-testid="figures-taken">
        {isAsking
          ? text.asking
          : answer && reading
            ? text.taken(reading.nodes.length, answer.nodeCount, formatTimeOfDay(answer.takenAtMs))
            : ''}
      </span>
      <button type="button" class="button" data-testid="figures-refresh" aria-disabled={isAsking} onclick={refresh}>
        <Icon name="restart" size={14} />{text.refresh}
      </button>
      <button
        type="button"
        class="button"
        data-testid="figures-save"
        disabled={answer === undefined || metrics.isSaving}
        onclick={save}
      >
        <Icon name="disk" size={14} />{text.save}
      </button>
    </div>
  </div>
  {#if result?.ok === false}
    <Failure failure={result} />
  {:else if answer && reading}
    <Silences silences={answer.silences} nodeCount={answer.nodeCount} />
    {@render remarks?.(answer)}
    {#if reading.cut}<Remark text={reading.cut} testId="figures-cut" />{/if}
    <div class="body">
      {#if rows.length > 0}
        {#key `${filter} ${address}`}<MetricTable
            label={i18n.messages.figures.pages[page]}
            {columns}
            {rows}
            {groupOf}
            {lead}
            {leadTitle}
            {order}
            onsort={(wanted) => (order = wanted)}
          />{/key}
      {:else}
        <EmptyState
          icon={reading.nodes.length === 0 ? 'alert' : 'list'}
          title={reading.nodes.length === 0
            ? text.noAnswers
            : filter !== '' || reading.rows.length > 0
              ? text.noMatch
              : reading.empty}
        />
      {/if}
    </div>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
    height: 100%;
    padding: var(--space-3) var(--space-4);
    overflow-y: auto;
  }

  .input {
    width: 150px;
    min-height: 30px;
    padding-block: 3px;
  }

  select.input {
    width: auto;
    min-width: 150px;
    max-width: 320px;
  }

  .end {
    margin-left: auto;
  }

  [role='status'] {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .body {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 220px;
  }
</style>
