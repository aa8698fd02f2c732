<script lang="ts">
  import { untrack } from 'svelte'
  import type { Place, StreamGroups } from '../../../../src-main/contract/values.ts'
  import Failure from '../../../ui/Failure.svelte'
  import Term from '../../../ui/Term.svelte'
  import DataTable from '../../../ui/DataTable.svelte'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { Latest, type OpenKey } from './open-key.svelte.ts'
  import GroupMembers from './GroupMembers.svelte'
  import { getValues } from './values.svelte.ts'

  const { open, isReadOnly, onopen }: { open: OpenKey; isReadOnly: boolean; onopen: (place: Place) => void } = $props()
  const i18n = getLanguage()
  const values = getValues()
  const words = $derived(i18n.messages.values)
  const latest = new Latest<StreamGroups>()
  const groups = $derived(latest.value?.groups ?? [])
  let chosen = $state<string>()
  const shown = $derived((groups.find(({ name }) => name === chosen) ?? groups[0])?.name)

  $effect(() => {
    void open.revision
    untrack(() => void latest.take(values.around.bridge.call('values.groups', open.address)))
  })
</script>

{#if latest.failure}<div class="value-failure"><Failure failure={latest.failure} /></div>{/if}
<div class="value-scroll">
  {#if groups.length > 0}
    <DataTable sticky fixed nowrap padding="0 4px 0 12px" class="value-table" aria-label={words.groups}>
      <thead>
        <tr>
          <th><Term term="consumer-group" text={words.group} /></th><th>{words.lastDelivered}</th><th
            class="number wide"
          >
            {words.consumers}
          </th><th class="number short">{words.pending}</th><th class="number short" title={words.lagHint}>
            {words.lag}
          </th>
        </tr>
      </thead>
      <tbody>
        {#each groups as { name, consumerCount, pendingCount, lastDeliveredId, lag }, at (at)}
          <tr data-testid="group-row">
            <td class="mono">
              <button type="button" class="opener" aria-pressed={name === shown} onclick={() => (chosen = name)}>
                <bdi>{name}</bdi>
              </button>
            </td>
            <td class="mono" title={lastDeliveredId}>{lastDeliveredId}</td>
            <td class="number">{formatCount(consumerCount)}</td>
            <td class="number short">{formatCount(pendingCount)}</td>
            <td class="number short">{lag === undefined ? i18n.messages.app.unknown : formatCount(lag)}</td>
          </tr>
        {/each}
      </tbody>
    </DataTable>
    {#if latest.value!.groupCount > groups.length}<p class="value-bar value-faint">
        {words.someOf(groups.length, latest.value!.groupCount)}
      </p>{/if}
  {:else if !latest.failure}
    <p class="value-bar value-faint" role="status">{latest.value ? words.noGroups : words.loading}</p>
  {/if}
  {#if shown !== undefined}{#key shown}<GroupMembers {open} group={shown} {isReadOnly} {onopen} />{/key}{/if}
</div>

<style>
  th.number.short {
    width: 72px;
  }

  th.number.wide {
    width: 92px;
  }
</style>
