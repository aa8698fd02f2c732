<script lang="ts">
  import type { OpenedValue } from '../../../../src-main/contract/values.ts'
  import CopyButton from '../../../ui/CopyButton.svelte'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import type { OpenKey } from './open-key.svelte.ts'
  import { type EditResult, getValues } from './values.svelte.ts'
  import WritesTo from '../WritesTo.svelte'
  import LongText from './LongText.svelte'

  interface Props {
    open: OpenKey
    /** What the server has now: null if it has gone, undefined while that isn't known. */
    current: OpenedValue | null | undefined
    isReadOnly: boolean
    onsaved?: (() => void) | undefined
  }
  const { open, current, isReadOnly, onsaved }: Props = $props()
  const i18n = getLanguage()
  const values = getValues()
  const words = $derived(i18n.messages.values)
  const draft = $derived(open.draft)
  /** Somebody else's value, which the user sees before they may replace it. */
  const rival = $derived(current && current.version !== draft?.version ? current : undefined)
  let result = $state.raw<EditResult>()
  let isBusy = $state(false)
  const isExplained = $derived(
    (result?.outcome === 'changed' && rival !== undefined) || (result?.outcome === 'gone' && current === null),
  )
  const problem = $derived(isExplained ? undefined : values.problemOf(result))
  const isRivalCapped = $derived(rival !== undefined && rival.partCount > 1 && rival.editable === undefined)
  const canSave = $derived(!isBusy && !isReadOnly && current !== null && !isRivalCapped)

  async function save() {
    if (draft === undefined || !canSave) return
    const { place, version, original, text } = draft
    if (text === original.text && rival === undefined) return void (open.draft = undefined)
    isBusy = true
    const [key, saved] = [open, onsaved]
    result = await key.edit(
      { kind: 'change', place, version: rival?.version ?? version, value: { ...original, text } },
      () => {
        key.draft = undefined
        saved?.()
      },
    )
    isBusy = false
  }

  /** The second half of a double click would replace a rival that the user hasn't seen yet. */
  function saveOnClick(event: MouseEvent) {
    if (event.detail <= 1) void save()
  }

  function saveOnEnter(event: KeyboardEvent) {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey) && rival === undefined) void save()
  }
</script>

{#if draft}
  <div class="value-bar">
    <strong class="rest truncate">{words.draft(words.formats[draft.original.as])}</strong>
    <CopyButton text={() => draft.text} label={words.copyDraft} />
    <button type="button" class="button" data-testid="value-discard" onclick={() => (open.draft = undefined)}>
      {words.discard}
    </button>
    <button type="button" class="button primary" disabled={!canSave} data-testid="value-save" onclick={saveOnClick}>
      {rival ? words.replace : words.save}
    </button>
  </div>
  <WritesTo key={open.address.key} />
  {#if problem}<p class="value-note bad" role="alert" data-testid="value-edit-problem">{problem}</p>{/if}
  {#if current === null}<p class="value-note" role="alert" data-testid="value-stranded">{words.stranded}</p>{/if}
  <textarea
    class="input mono"
    aria-label={words.value}
    spellcheck="false"
    readonly={isBusy}
    data-testid="value-draft"
    value={draft.text}
    oninput={(event) => (open.draft = { ...draft, text: event.currentTarget.value })}
    onkeydown={saveOnEnter}
    {@attach (area) => {
      area.setSelectionRange(0, 0)
      if (document.activeElement === document.body) area.focus()
    }}></textarea>
  {#if rival}
    <p class="value-note" role="alert" data-testid="value-conflict">
      {draft.place.type === 'list' ? words.conflictInList : words.conflict}{isRivalCapped
        ? ` ${words.tooLongToEdit}`
        : ''}
    </p>
    <LongText text={rival.text} label={words.now} />
  {:else if draft.original.as === 'exact' || draft.original.oneLine}
    <p class="value-faint hint">{draft.original.oneLine ? words.oneLineHint : words.exactHint}</p>
  {/if}
{/if}

<style>
  textarea {
    flex: 1;
    width: auto;
    min-height: 60px;
    margin: 0 var(--space-3) var(--space-2);
    resize: none;
    /* A long text is laid out again if a scroll bar appears, or if the size of the field depends on it. */
    overflow-y: scroll;
    contain: strict;
    font-variant: none;
    text-rendering: optimizeSpeed;
  }

  .hint {
    padding: 0 var(--space-3) var(--space-2);
  }
</style>
