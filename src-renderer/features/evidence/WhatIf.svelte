<script lang="ts">
  import type { DomainFailure, NamedPlaces, WhatIfTable } from '../../../src-main/contract/evidence.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import DataTable from '../../ui/DataTable.svelte'
  import HealthMark from '../../ui/HealthMark.svelte'
  import { slotRangesText } from '../../ui/slot-ranges.ts'
  import PlaceNames from './PlaceNames.svelte'
  import ShowMore from './ShowMore.svelte'

  const {
    table,
    places,
    onplace,
  }: { table: WhatIfTable; places: NamedPlaces; onplace: (places: NamedPlaces) => void } = $props()
  const i18n = getLanguage()
  const { whatIf: text, render, inspector, rail } = $derived(i18n.messages)
  const MAX_LISTED = 4
  const RESULTS = {
    dataLoss: { tone: 'bad', shape: 'cross' },
    total: { tone: 'bad', shape: 'cross' },
    partial: { tone: 'warn', shape: 'bang' },
    none: { tone: 'ok', shape: 'check' },
  } as const
  const resultOf = ({ outage, unsyncedSuccessors }: DomainFailure) =>
    outage === 'none' && unsyncedSuccessors.length > 0 ? 'dataLoss' : outage
  const rank = (failure: DomainFailure) =>
    Object.keys(RESULTS).indexOf(resultOf(failure)) * 2 + Number(failure.kind === 'host')
  const worstFirst = $derived(table.failures.toSorted((a, b) => rank(a) - rank(b)))
  const hasSlots = $derived(table.failures.some(({ downSlots }) => downSlots.length > 0))
  const hasVotes = $derived(table.failures.some(({ votes }) => votes !== undefined))
</script>

<div class="stack-2 wrap-anywhere" data-testid="what-if">
  {#if worstFirst.length === 0}
    <p class="text-soft">{text.empty}</p>
  {:else}
    <ShowMore items={worstFirst} firstCount={20}>
      {#snippet children(shown)}
        <DataTable padding="8px" fixed>
          <thead>
            <tr>
              <th class="name">{text.fails}</th>
              <th>{text.result}</th>
              {#if hasSlots}<th class="short">{text.slotsDown}</th>{/if}
              <th class="name">{text.noCopy}</th>
              {#if hasVotes}<th class="short">{text.majority}</th>{/if}
            </tr>
          </thead>
          <tbody>
            {#each shown as failure, index (index)}
              {const { kind, name, nodes, outage, summary, downSlots, lostData, votes, hasMajority } =
                $derived(failure)}
              {const result = $derived(resultOf(failure))}
              <tr data-testid="what-if-{kind}" data-outage={outage}>
                <td>
                  <strong class="mono">{name}</strong>
                  <p class="text-soft" title={nodes.join(' ')}>{text.kinds[kind]} · {rail.nodes(nodes.length)}</p>
                </td>
                <td>
                  <strong class="flex-row-tight"><HealthMark {...RESULTS[result]} />{text.results[result]}</strong>
                  <p class="text-soft">{render(summary)}</p>
                </td>
                {#if hasSlots}<td>{slotRangesText(downSlots, MAX_LISTED, inspector.more) || text.none}</td>{/if}
                <td>
                  {#each lostData.slice(0, MAX_LISTED) as { primary }, at (at)}<p class="mono">
                      {primary}
                    </p>{:else}{text.none}{/each}
                  {#if lostData.length > MAX_LISTED}{inspector.more(lostData.length - MAX_LISTED)}{/if}
                </td>
                {#if hasVotes}
                  <td>
                    {#if votes !== undefined}
                      <span class={{ 'text-bad': !hasMajority }}>{hasMajority ? text.kept : text.lost}</span>
                      <p class="text-soft">{text.votes(votes.left, votes.total)}</p>
                    {/if}
                  </td>
                {/if}
              </tr>
            {/each}
          </tbody>
        </DataTable>
      {/snippet}
    </ShowMore>
  {/if}
  <ul class="text-note">
    {#each table.notes as note, index (index)}<li>{render(note)}</li>{/each}
  </ul>
  <PlaceNames nodes={table.nodes} {places} {onplace} />
</div>

<style>
  .name {
    width: 19%;
  }

  .short {
    width: 13%;
  }

  td {
    vertical-align: top;
  }
</style>
