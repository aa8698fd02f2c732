<script lang="ts">
  import { untrack } from 'svelte'
  import type { CollectionType, MemberPage, Place } from '../../../../src-main/contract/values.ts'
  import Failure from '../../../ui/Failure.svelte'
  import Icon from '../../../ui/Icon.svelte'
  import DataTable from '../../../ui/DataTable.svelte'
  import { emptyMemberForm, formatTimeLeft, memberOf, timeOfEntry } from './member-form.ts'
  import { formatBytes } from '../../../../src-main/shared/format.ts'
  import { getSettings } from '../../../app/settings/settings.svelte.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { Latest, type OpenKey } from './open-key.svelte.ts'
  import EditDialog from './EditDialog.svelte'
  import MemberFields from './MemberFields.svelte'
  import Pager from './Pager.svelte'
  import { getValues } from './values.svelte.ts'

  const {
    open,
    type,
    isReadOnly,
    onopen,
  }: { open: OpenKey; type: CollectionType; isReadOnly: boolean; onopen: (place: Place) => void } = $props()
  const i18n = getLanguage()
  const settings = getSettings()
  const values = getValues()
  const words = $derived(i18n.messages.values)
  const latest = new Latest<MemberPage>()
  const rows = $derived(latest.value?.rows ?? [])
  const hasExpiry = $derived(rows.some(({ ttlMs }) => ttlMs !== undefined))
  const isFiltered = $derived(type !== 'list' && type !== 'stream')
  let typed = $state('')
  let pattern = $state('')
  let isReversed = $state(untrack(() => type === 'stream'))
  /** Where each page up to the shown one starts. */
  let cursors = $state.raw<readonly (string | undefined)[]>([undefined])
  let isAdding = $state(false)
  let form = $state(emptyMemberForm())
  let scroller = $state<HTMLElement>()

  $effect(() => {
    void open.revision
    const order = { ...open.address, type, pattern, isReversed, speed: settings.scanSpeed }
    const first = cursors.at(-1)
    // A call never rejects: its failure is in `latest.failure`, which is shown below.
    void untrack(async () => {
      // A search goes on until it has found something.
      let cursor = first
      do {
        const page = await latest.take(values.around.bridge.call('values.members', { ...order, cursor }))
        cursor = page?.rows.length === 0 && isFiltered ? page.next : undefined
      } while (cursor !== undefined)
    })
    return () => latest.drop()
  })

  $effect(() => {
    void cursors
    scroller?.scrollTo(0, 0)
  })

  function search(event?: Event) {
    event?.preventDefault()
    pattern = isFiltered ? typed : ''
    cursors = [isFiltered || typed === '' ? undefined : typed]
  }
</script>

<form class="value-bar" onsubmit={search}>
  <input
    class="input rest"
    type="search"
    aria-label={words.find[type]}
    placeholder={words.find[type]}
    pattern={isFiltered ? undefined : type === 'list' ? String.raw`\d{1,14}` : String.raw`\d{1,20}(-\d{1,20})?`}
    bind:value={typed}
    oninput={(event) => event.currentTarget.value === '' && ((typed = ''), search())}
    autocomplete="off"
    spellcheck="false"
    data-testid="members-find"
  />
  {#if type === 'list' || type === 'zset' || type === 'stream'}
    <select
      class="input"
      aria-label={words.order}
      disabled={pattern !== ''}
      data-testid="members-order"
      bind:value={isReversed}
      onchange={() => search()}
    >
      <option value={false}>{words.orders[type][0]}</option>
      <option value={true}>{words.orders[type][1]}</option>
    </select>
  {/if}
  <button
    type="button"
    class="button"
    disabled={isReadOnly}
    title={isReadOnly ? i18n.messages.errors.READ_ONLY : undefined}
    data-testid="members-add"
    onclick={() => (isAdding = true)}
  >
    <Icon name="plus" size={14} />{words.add}
  </button>
</form>
{#if latest.failure}<div class="value-failure"><Failure failure={latest.failure} /></div>{/if}
<div class="value-scroll" bind:this={scroller}>
  <DataTable sticky fixed nowrap padding="0 4px 0 12px" class="value-table {type}" aria-label={words.types[type]}>
    <thead>
      <tr>
        <th class="label">{words.columns[type][0]}</th>
        {#if type !== 'set'}<th class="preview">{words.columns[type][1]}</th>{/if}
        {#if hasExpiry}<th class="number">{words.expires}</th>{/if}
        <th class="number">{words.size}</th>
      </tr>
    </thead>
    <tbody>
      {#each rows as { place, label, preview, sizeBytes, ttlMs }, at (at)}
        <tr data-testid="member-row" onclick={() => place && onopen(place)}>
          <td
            class="mono"
            title={place === undefined ? words.tooLongToOpen : type === 'stream' ? timeOfEntry(label) : undefined}
          >
            {#if place}<button type="button" class="opener"><bdi>{label}</bdi></button>{:else}<bdi>{label}</bdi>{/if}
          </td>
          {#if type !== 'set'}<td class="mono">{preview.slice(0, 300)}</td>{/if}
          {#if hasExpiry}<td class="number">{ttlMs === undefined ? '' : formatTimeLeft(ttlMs)}</td>{/if}
          <td class="number value-faint">{formatBytes(sizeBytes)}</td>
        </tr>
      {/each}
    </tbody>
  </DataTable>
  {#if rows.length === 0 && !latest.failure}<p class="value-bar value-faint" role="status">
      {latest.isLoading ? words.loading : words.nothingFound}
    </p>{/if}
</div>
<Pager
  {cursors}
  onturn={(turned) => (cursors = turned)}
  next={latest.value?.next}
  isLoading={latest.isLoading}
  rowCount={rows.length}
/>

{#if isAdding}
  <EditDialog
    key={open.address.key}
    title={words.addTitles[type]}
    action={words.add}
    run={() => open.edit({ kind: 'add', member: memberOf(type, form) }, () => (form = emptyMemberForm()))}
    onclose={() => (isAdding = false)}
  >
    <MemberFields {type} bind:form />
  </EditDialog>
{/if}

<style>
  :global(.value-table.hash) .label {
    width: 32%;
  }

  :global(.value-table.list) .label {
    width: 84px;
  }

  :global(.value-table.stream) .label {
    width: 140px;
  }

  :global(.value-table.zset) .preview {
    width: 30%;
  }

  tr:has(.opener) {
    cursor: pointer;
  }
</style>
