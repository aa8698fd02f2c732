<script lang="ts">
  import { untrack } from 'svelte'
  import type { GroupDetail, Place } from '../../../../src-main/contract/values.ts'
  import Failure from '../../../ui/Failure.svelte'
  import Term from '../../../ui/Term.svelte'
  import DataTable from '../../../ui/DataTable.svelte'
  import { formatTimeLeft } from './member-form.ts'
  import { formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { Latest, type OpenKey } from './open-key.svelte.ts'
  import Pager from './Pager.svelte'
  import RowTool from './RowTool.svelte'
  import type { StreamAction } from './StreamDialog.svelte'
  import { getValues } from './values.svelte.ts'

  const {
    open,
    group,
    isReadOnly,
    onopen,
    onask,
  }: {
    open: OpenKey
    group: string
    isReadOnly: boolean
    onopen: (place: Place) => void
    onask: (action: StreamAction) => void
  } = $props()
  const i18n = getLanguage()
  const values = getValues()
  const words = $derived(i18n.messages.values)
  const latest = new Latest<GroupDetail>()
  let cursors = $state.raw<readonly (string | undefined)[]>([undefined])

  $effect(() => {
    void open.revision
    const order = { ...open.address, group, cursor: cursors.at(-1) }
    untrack(() => void latest.take(values.around.bridge.call('values.group', order)))
  })
</script>

{#if latest.failure}<div class="value-failure"><Failure failure={latest.failure} /></div>{/if}
{#if latest.value}
  {const { consumers, consumerCount, pending, next } = $derived(latest.value)}
  <h3 class="eyebrow truncate">{words.consumers}{i18n.messages.app.colon}<bdi>{group}</bdi></h3>
  {#if consumers.length > 0}
    <DataTable sticky fixed nowrap padding="0 4px 0 12px" class="value-table" aria-label={words.consumers}>
      <thead>
        <tr>
          <th>{words.consumer}</th><th class="number">{words.pending}</th><th class="number time">{words.idle}</th><th
            class="tool"
          >
            <span class="visually-hidden">{words.actions}</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {#each consumers as { name, pendingCount, idleMs }, at (at)}
          <tr data-testid="consumer-row">
            <td class="mono" title={name}><bdi>{name}</bdi></td><td class="number">{formatCount(pendingCount)}</td><td
              class="number"
            >
              {formatTimeLeft(idleMs)}
            </td>
            <td class="tool">
              <RowTool
                icon="trash"
                label={words.remove}
                subject={name}
                {isReadOnly}
                whyNot={pendingCount > 0 ? words.consumerIsBusy : undefined}
                testId="consumer-remove"
                onuse={() => onask({ kind: 'removeConsumer', group, consumer: name })}
              />
            </td>
          </tr>
        {/each}
      </tbody>
    </DataTable>
    {#if consumerCount > consumers.length}<p class="value-bar value-faint">
        {words.someOf(consumers.length, consumerCount)}
      </p>{/if}
  {:else}
    <p class="value-bar value-faint">{words.none}</p>
  {/if}
  <h3 class="eyebrow"><Term term="pending-entry" text={words.pendingEntries} /></h3>
  {#if pending.length > 0}
    <DataTable sticky fixed nowrap padding="0 4px 0 12px" class="value-table" aria-label={words.pendingEntries}>
      <thead>
        <tr>
          <th class="id">{words.id}</th><th>{words.consumer}</th><th class="number time">{words.idle}</th><th
            class="number count"
          >
            {words.deliveries}
          </th><th class="tool"><span class="visually-hidden">{words.actions}</span></th>
        </tr>
      </thead>
      <tbody>
        {#each pending as { id, consumer, idleMs, deliveryCount }, at (at)}
          <tr data-testid="pending-row">
            <td class="mono">
              <button type="button" class="opener" onclick={() => onopen({ type: 'stream', id, fieldIndex: 0 })}>
                {id}
              </button>
            </td>
            <td class="mono" title={consumer}><bdi>{consumer}</bdi></td>
            <td class="number">{formatTimeLeft(idleMs)}</td>
            <td class="number">{formatCount(deliveryCount)}</td>
            <td class="tool">
              <RowTool
                icon="exchange"
                label={words.streams.claim.action}
                subject={id}
                {isReadOnly}
                testId="pending-claim"
                onuse={() => onask({ kind: 'claim', group, id, seenIdleMs: idleMs, seenConsumer: consumer })}
              /><RowTool
                icon="check"
                label={words.streams.acknowledge.action}
                subject={id}
                {isReadOnly}
                testId="pending-acknowledge"
                onuse={() => onask({ kind: 'acknowledge', group, id, seenConsumer: consumer })}
              />
            </td>
          </tr>
        {/each}
      </tbody>
    </DataTable>
  {:else}
    <p class="value-bar value-faint">{words.none}</p>
  {/if}
  <Pager
    {cursors}
    onturn={(turned) => (cursors = turned)}
    {next}
    isLoading={latest.isLoading}
    rowCount={pending.length}
  />
{/if}

<style>
  h3 {
    padding: var(--space-4) var(--space-3) 0;
    color: var(--ink);
  }

  .id {
    width: 132px;
  }

  th.number.time {
    width: 88px;
  }

  th.number.count {
    width: 86px;
  }
</style>
