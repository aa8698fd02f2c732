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
  import RowTool from './RowTool.svelte'
  import type { StreamAction } from './StreamDialog.svelte'
  import { getValues } from './values.svelte.ts'

  interface Props {
    open: OpenKey
    isReadOnly: boolean
    onopen: (place: Place) => void
    onask: (action: StreamAction) => void
  }
  const { open, isReadOnly, onopen, onask }: Props = $props()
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
          </th><th class="tool"><span class="visually-hidden">{words.actions}</span></th>
        </tr>
      </thead>
      <tbody>
        {#each groups as { name, consumerCount, pendingCount, lastDeliveredId, lag }, at (at)}
          <tr data-testid="group-row">
            <td class="mono" title={name}>
              <button type="button" class="opener" aria-pressed={name === shown} onclick={() => (chosen = name)}>
                <bdi>{name}</bdi>
              </button>
            </td>
            <td class="mono id">{lastDeliveredId}</td>
            <td class="number">{formatCount(consumerCount)}</td>
            <td class="number short">{formatCount(pendingCount)}</td>
            <td class="number short">{lag === undefined ? i18n.messages.app.unknown : formatCount(lag)}</td>
            <td class="tool">
              <RowTool
                icon="edit"
                label={words.streams.moveGroup.title}
                subject={name}
                {isReadOnly}
                testId="group-move"
                onuse={() => onask({ kind: 'moveGroup', group: name })}
              /><RowTool
                icon="trash"
                label={words.delete}
                subject={name}
                {isReadOnly}
                testId="group-destroy"
                onuse={() => onask({ kind: 'destroyGroup', group: name })}
              />
            </td>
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
  {#if shown !== undefined}{#key shown}<GroupMembers {open} group={shown} {isReadOnly} {onopen} {onask} />{/key}{/if}
</div>

<style>
  th.number.short {
    width: 72px;
  }

  th.number.wide {
    width: 92px;
  }

  /* IDs differ at their end. */
  td.mono.id {
    overflow-wrap: anywhere;
    white-space: normal;
  }
</style>
