<script lang="ts">
  import { onDestroy, tick, untrack } from 'svelte'
  import type { CollectionType, MemberRow, Place } from '../../../../src-main/contract/values.ts'
  import { formatBytes } from '../../../../src-main/shared/format.ts'
  import { watchKeys } from '../../../ui/typed-line.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import DataTable from '../../../ui/DataTable.svelte'
  import WritesTo from '../WritesTo.svelte'
  import { formatTimeLeft, labelOf, timeOfEntry } from './member-form.ts'
  import type { OpenKey } from './open-key.svelte.ts'
  import RemoveMemberDialog from './RemoveMemberDialog.svelte'
  import { mustBeOpened, RowEdit } from './row-edit.svelte.ts'
  import RowTool from './RowTool.svelte'
  import { getValues, type SeenRow } from './values.svelte.ts'

  interface Props {
    open: OpenKey
    type: CollectionType
    rows: readonly MemberRow[]
    isReadOnly: boolean
    onopen: (place: Place) => void
  }
  const { open, type, rows, isReadOnly, onopen }: Props = $props()
  const i18n = getLanguage()
  const words = $derived(i18n.messages.values)
  const edit = new RowEdit(
    getValues(),
    untrack(() => open),
  )
  const hasExpiry = $derived(rows.some(({ ttlMs }) => ttlMs !== undefined))
  const hasPositions = $derived(rows.some(({ position }) => position !== undefined))
  const hasTools = $derived(type !== 'array' && type !== 'vectorset')
  let toRemove = $state.raw<SeenRow>()
  let opener: Element | null = null
  let askedCount = 0
  /** When the rows move, the field is made anew while the user types. */
  let selection: [start: number | null, end: number | null] | undefined
  onDestroy(() => edit.leave())

  /** @returns undefined if the member has to be opened, or the user has asked for something else before the answer came */
  async function read(row: MemberRow): Promise<SeenRow | undefined> {
    const turn = ++askedCount
    if (mustBeOpened(row)) return void onopen(row.place!)
    opener = document.activeElement
    const seen = await edit.read(row)
    return turn === askedCount && edit.current === undefined && isFocusFree() ? seen : undefined
  }

  async function begin(row: MemberRow) {
    const wasKeyPressed = watchKeys()
    const seen = await read(row)
    if (seen === undefined) return
    // The field would get only the rest of the keys.
    if (wasKeyPressed()) opener = null
    selection = undefined
    if (!edit.begin(seen)) onopen(seen.place)
  }

  async function askToRemove(row: MemberRow) {
    toRemove = (await read(row)) ?? toRemove
  }

  async function finish(saves: boolean) {
    if (saves) await edit.save()
    else edit.discard()
    await tick()
    if (edit.current === undefined && opener instanceof HTMLElement && isFocusFree()) opener.focus()
  }

  /** The user may be typing elsewhere, and Enter here would save that. */
  function takeFocus(input: HTMLInputElement) {
    if (opener === null || !isFocusFree()) return undefined
    input.focus()
    if (selection === undefined) input.select()
    else input.setSelectionRange(...selection)
    return () => (selection = [input.selectionStart, input.selectionEnd])
  }

  function isFocusFree(): boolean {
    return document.activeElement === opener || document.activeElement === document.body
  }

  function onkeydown(event: KeyboardEvent) {
    if (event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return
    event.preventDefault()
    void finish(event.key === 'Enter')
  }

  /** A field of one line would turn them into blanks. */
  function refuseLineBreaks(event: ClipboardEvent) {
    if (type === 'zset' || !/[\r\n]/.test(event.clipboardData?.getData('text/plain') ?? '')) return
    event.preventDefault()
    edit.problem = words.rowLineBreaks
  }

  function openRow({ target }: Event, { place }: MemberRow) {
    if (place === undefined || edit.current !== undefined || (target as Element).closest('.tool')) return
    askedCount++
    onopen(place)
  }
</script>

{#snippet field()}
  <input
    class="input mono"
    aria-label={type === 'zset' ? words.score : words.value}
    data-testid="row-draft"
    readonly={edit.isBusy}
    autocomplete="off"
    spellcheck="false"
    bind:value={edit.text}
    {onkeydown}
    onpaste={refuseLineBreaks}
    {@attach takeFocus}
  />
{/snippet}

<DataTable sticky fixed nowrap padding="0 4px 0 12px" class="value-table {type}" aria-label={words.types[type]}>
  <thead>
    <tr>
      <th class="label">{words.columns[type][0]}</th>
      {#if type !== 'set'}<th class="preview">{words.columns[type][1]}</th>{/if}
      {#if hasPositions}<th class="position" title={words.positionHint}>{words.position}</th>{/if}
      {#if hasExpiry}<th class="number">{words.expires}</th>{/if}
      {#if !hasPositions}<th class="number">{words.size}</th>{/if}
      {#if hasTools}<th class="tool"><span class="visually-hidden">{words.actions}</span></th>{/if}
    </tr>
  </thead>
  <tbody>
    {#each rows as row, at (at)}
      {const { place, label, preview, sizeBytes, ttlMs, position } = $derived(row)}
      {const whyNot = $derived(place === undefined ? words.tooLongToOpen : edit.current && words.finishDraft)}
      <!-- The keyboard uses the row's button, whose click bubbles here. -->
      <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
      <tr data-testid="member-row" onclick={(event) => openRow(event, row)}>
        <td
          class="mono"
          title={place === undefined ? words.tooLongToOpen : type === 'stream' ? timeOfEntry(label) : undefined}
        >
          {#if type === 'set' && edit.isOf(row)}{@render field()}{:else if place}<button type="button" class="opener">
              <bdi>{label}</bdi>
            </button>{:else}<bdi>{label}</bdi>{/if}
        </td>
        {#if type !== 'set'}<td class="mono">
            {#if edit.isOf(row)}{@render field()}{:else}{preview.slice(0, 300)}{/if}
          </td>{/if}
        {#if hasPositions}<td class="mono">
            {position && `${position.longitude.toFixed(5)}, ${position.latitude.toFixed(5)}`}
          </td>{/if}
        {#if hasExpiry}<td class="number">{ttlMs === undefined ? '' : formatTimeLeft(ttlMs)}</td>{/if}
        {#if !hasPositions}<td class="number value-faint">{formatBytes(sizeBytes)}</td>{/if}
        {#if hasTools}
          <td class="tool">
            {#if type !== 'stream'}<RowTool
                icon="edit"
                label={type === 'zset' ? words.setScore : words.edit}
                subject={label}
                {isReadOnly}
                {whyNot}
                testId="row-edit"
                onuse={() => begin(row)}
              />{/if}<RowTool
              icon="trash"
              label={words.remove}
              subject={label}
              {isReadOnly}
              {whyNot}
              testId="row-remove"
              onuse={() => askToRemove(row)}
            />
          </td>
        {/if}
      </tr>
    {/each}
  </tbody>
</DataTable>
{#if edit.current}
  <div class="editing" data-testid="row-editing">
    {#if edit.problem}<p class="value-note bad" role="alert" data-testid="row-problem">{edit.problem}</p>{/if}
    <!-- Its row may have left the page, and what was typed must not go with it. -->
    {#if !rows.some((row) => edit.isOf(row))}<div class="value-bar">
        <bdi class="mono truncate">{labelOf(edit.current.place, words)}</bdi><span class="rest">{@render field()}</span>
      </div>{/if}
    <div class="value-bar">
      <div class="rest text-small"><WritesTo key={open.address.key} /></div>
      <button type="button" class="button" disabled={edit.isBusy} onclick={() => finish(false)}>{words.discard}</button>
      <button
        type="button"
        class="button primary"
        disabled={edit.isBusy}
        data-testid="row-save"
        onclick={() => finish(true)}
      >
        {words.save}
      </button>
    </div>
  </div>
{/if}
{#if toRemove}<RemoveMemberDialog {open} {...toRemove} onclose={() => (toRemove = undefined)} />{/if}

<style>
  :global(.value-table:is(.hash, .vectorset)) .label {
    width: 32%;
  }

  :global(.value-table.list) .label {
    width: 84px;
  }

  :global(.value-table:is(.stream, .array)) .label {
    width: 140px;
  }

  :global(.value-table.zset) .preview {
    width: 30%;
  }

  .position {
    width: 176px;
  }

  tr:has(.opener) {
    cursor: pointer;
  }

  input.input {
    width: 100%;
    min-height: 24px;
    padding: 0 4px;
    outline-offset: -2px;
  }

  .editing {
    position: sticky;
    bottom: 0;
    padding-top: var(--space-1);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
</style>
