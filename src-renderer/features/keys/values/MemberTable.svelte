<script lang="ts">
  import { untrack } from 'svelte'
  import type { Result } from '../../../../src-main/contract/errors.ts'
  import type { CollectionType, MemberPage, Place } from '../../../../src-main/contract/values.ts'
  import Failure from '../../../ui/Failure.svelte'
  import Icon from '../../../ui/Icon.svelte'
  import { emptyMemberForm, memberOf } from './member-form.ts'
  import { getSettings } from '../../../app/settings/settings.svelte.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { Latest, type OpenKey } from './open-key.svelte.ts'
  import EditDialog from './EditDialog.svelte'
  import MemberFields from './MemberFields.svelte'
  import MemberRows from './MemberRows.svelte'
  import Pager from './Pager.svelte'
  import { getValues } from './values.svelte.ts'

  const {
    open,
    type,
    isReadOnly,
    onopen,
  }: { open: OpenKey; type: CollectionType; isReadOnly: boolean; onopen: (place: Place) => void } = $props()
  const POSITIONS: Partial<Record<CollectionType, string>> = {
    list: String.raw`\d{1,14}`,
    array: String.raw`\d{1,20}`,
    stream: String.raw`\d{1,20}(-\d{1,20})?`,
  }
  const SCORE = String.raw`\(?[+\-]?(inf|(\d+\.?\d*|\.\d+)([eE][+\-]?\d+)?)`
  const i18n = getLanguage()
  const settings = getSettings()
  const values = getValues()
  const words = $derived(i18n.messages.values)
  const latest = new Latest<MemberPage>()
  const rows = $derived(latest.value?.rows ?? [])
  const addedType = $derived(type === 'array' || type === 'vectorset' ? undefined : type)
  const isFiltered = $derived(type === 'hash' || type === 'set' || type === 'zset')
  let typed = $state('')
  let pattern = $state('')
  const typedScores = $state({ min: '', max: '' })
  let scores = $state.raw<{ readonly min: string; readonly max: string }>()
  let isReversed = $state(untrack(() => type === 'stream'))
  /** Where each page up to the shown one starts. */
  let cursors = $state.raw<readonly (string | undefined)[]>([undefined])
  let form = $state(emptyMemberForm())
  let scroller = $state<HTMLElement>()

  $effect(() => {
    void open.revision
    const order = { ...open.address, type, pattern, scores, isReversed, speed: settings.scanSpeed }
    const first = cursors.at(-1)
    let isWanted = true
    // A search goes on until it has found something.
    async function read(): Promise<Result<MemberPage>> {
      for (let cursor = first; ;) {
        const page = await values.around.bridge.call('values.members', { ...order, cursor })
        cursor = page.ok && page.value.rows.length === 0 && isWanted && isFiltered ? page.value.next : undefined
        if (cursor === undefined) return page
      }
    }
    // A call never rejects: its failure is in `latest.failure`, which is shown below.
    untrack(() => void latest.take(read()))
    return () => {
      isWanted = false
      latest.drop()
    }
  })

  $effect(() => {
    open.isReadingMembers = latest.isLoading
    return () => (open.isReadingMembers = false)
  })

  $effect(() => {
    void cursors
    scroller?.scrollTo(0, 0)
  })

  function search(event?: Event) {
    event?.preventDefault()
    pattern = isFiltered ? typed : ''
    // It may take long, and the old rows would pass for what it has found.
    if (pattern !== '') latest.value = undefined
    const { min, max } = typedScores
    scores = pattern !== '' || min + max === '' ? undefined : { min: min || '-inf', max: max || '+inf' }
    cursors = [isFiltered || typed === '' ? undefined : type === 'vectorset' ? `>${typed}` : typed]
  }
</script>

<form class="value-bar" onsubmit={search}>
  <input
    class="input rest"
    type="search"
    aria-label={words.find[type]}
    placeholder={words.find[type]}
    pattern={POSITIONS[type]}
    bind:value={typed}
    oninput={(event) => event.currentTarget.value === '' && ((typed = ''), search())}
    autocomplete="off"
    spellcheck="false"
    data-testid="members-find"
  />
  {#if type === 'zset'}
    {#each ['min', 'max'] as const as end (end)}
      <input
        class="input score"
        aria-label={words.scores[end]}
        placeholder={words.scores[end]}
        title={words.scoresHint}
        pattern={SCORE}
        maxlength="100"
        disabled={pattern !== ''}
        autocomplete="off"
        data-testid="members-{end}"
        bind:value={typedScores[end]}
        onchange={({ currentTarget }) => currentTarget.form?.requestSubmit()}
      />
    {/each}
    <!-- Without a submit button, Enter does nothing in a form of several fields. -->
    <button type="submit" hidden aria-label={words.find.zset}></button>
  {/if}
  {#if type === 'list' || type === 'zset' || type === 'stream' || type === 'array'}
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
  {#if addedType}<button
      type="button"
      class="button"
      disabled={isReadOnly}
      title={isReadOnly ? i18n.messages.errors.READ_ONLY : undefined}
      data-testid="members-add"
      onclick={() => (open.addingTo = type)}
    >
      <Icon name="plus" size={14} />{words.add}
    </button>{/if}
</form>
{#if latest.failure}<div class="value-failure"><Failure failure={latest.failure} /></div>{/if}
<div class="value-scroll" bind:this={scroller}>
  {#if latest.value?.isSample}<p class="value-note" data-testid="members-sample">{words.sample}</p>{/if}
  <MemberRows {open} {type} {rows} {isReadOnly} {onopen} />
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

{#if open.addingTo && addedType}
  <EditDialog
    key={open.address.key}
    title={words.addTitles[addedType]}
    action={words.add}
    run={() => open.edit({ kind: 'add', member: memberOf(addedType, form) }, () => (form = emptyMemberForm()))}
    onclose={() => (open.addingTo = undefined)}
  >
    <MemberFields type={addedType} bind:form />
  </EditDialog>
{/if}

<style>
  .input.rest {
    min-width: 130px;
  }

  .input.score {
    width: 92px;
  }
</style>
