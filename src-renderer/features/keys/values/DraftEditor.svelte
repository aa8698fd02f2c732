<script lang="ts" module>
  /** An editor may be made anew while the user types, as when its key expires. It then keeps its caret and history. */
  const earlierStates = new WeakMap<Text, EditorState>()
</script>

<script lang="ts">
  import { onDestroy, type Snippet, untrack } from 'svelte'
  import type { OpenedValue } from '../../../../src-main/contract/values.ts'
  import { MAX_EDITED_BYTES } from '../../../../src-main/shared/value-limits.ts'
  import CopyButton from '../../../ui/CopyButton.svelte'
  import type { CodeEditor, EditorState, Text } from '../../../ui/editor/code-editor.ts'
  import Icon from '../../../ui/Icon.svelte'
  import { TypeAhead } from '../../../ui/type-ahead.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import type { OpenKey } from './open-key.svelte.ts'
  import { type EditResult, getValues, isUnchanged } from './values.svelte.ts'
  import WritesTo from '../WritesTo.svelte'
  import LongText from './LongText.svelte'

  interface Props {
    open: OpenKey
    /** What the server has now: null if it has gone, undefined while that isn't known. */
    current: OpenedValue | null | undefined
    isReadOnly: boolean
    onsaved?: (() => void) | undefined
    /** Turns to the other parts of `current`. */
    pager?: Snippet<[OpenedValue]>
  }
  const { open, current, isReadOnly, onsaved, pager }: Props = $props()
  const i18n = getLanguage()
  const values = getValues()
  const words = $derived(i18n.messages.values)
  const draft = $derived(open.draft)
  /** Somebody else's value, which the user sees before they may replace it. */
  const rival = $derived(current && current.version !== draft?.version ? current : undefined)
  let result = $state.raw<EditResult>()
  const isBusy = $derived(open.isBusy)
  let editor = $state.raw<CodeEditor>()
  let picker = $state<HTMLInputElement>()
  const isExplained = $derived(
    (result?.outcome === 'changed' && rival !== undefined) || (result?.outcome === 'gone' && current === null),
  )
  const problem = $derived(isExplained ? undefined : values.problemOf(result))
  const isRivalCapped = $derived(rival !== undefined && rival.partCount > 1 && !rival.canBeEdited)
  /** On a read-only connection, the editor only searches and folds. */
  const isViewed = $derived(isReadOnly && draft !== undefined && isUnchanged(draft))
  const isLocked = $derived(isBusy || isViewed)
  const canSave = $derived(!isBusy && !isReadOnly && current !== null && !isRivalCapped)

  let isShown = true
  onDestroy(() => (isShown = false))

  /** Nothing is written, so the panel has to show what the server has by now. */
  function discard() {
    const key = open
    key.draft = undefined
    return key.refresh()
  }

  async function save() {
    if (draft === undefined || !canSave) return
    if (isUnchanged(draft) && rival === undefined) return discard()
    const [key, saved] = [open, onsaved]
    const answer = await key.save(draft, rival?.version ?? draft.version, () => saved?.())
    result = answer
    if (!isShown) values.tellOfFailure(key.address, answer)
  }

  async function load(file: File | undefined) {
    if (file === undefined || draft === undefined || isBusy) return
    if (file.size > MAX_EDITED_BYTES) return void (result = { outcome: 'refused', message: words.tooLongToEdit })
    const key = open
    const problem = await key.loadFile(draft, file)
    result = problem === undefined ? undefined : { outcome: 'refused', message: problem }
    if (!isShown && result !== undefined) values.tellOfFailure(key.address, result)
  }

  /** Loading can't be undone, and a file may be dropped by mistake. */
  function takeDropped(file: File) {
    if (draft === undefined || isViewed) return
    if (isUnchanged(draft)) void load(file)
    else result = { outcome: 'refused', message: words.dropRefused }
  }

  function showEditor(host: HTMLElement) {
    const key = open
    let isOver = false
    const { value: label, editorPhrases: phrases } = words
    const ahead =
      key.typeAhead ?? (key.hadEditor && document.activeElement === document.body ? new TypeAhead(label) : undefined)
    key.typeAhead = undefined
    void import('../../../ui/editor/code-editor.ts').then(({ CodeEditor }) => {
      if (isOver || key.draft === undefined) return
      editor = new CodeEditor(host, {
        text: key.draft.text,
        earlier: earlierStates.get(key.draft.text),
        isJson: key.draft.form.as === 'json',
        label,
        testId: 'value-draft',
        phrases,
        onchange: (text) => (key.draft &&= { ...key.draft, text }),
        onfile: takeDropped,
        onsubmit: () => void (rival === undefined && save()),
      })
      editor.isLocked = isLocked
      key.hadEditor = true
      ahead?.handOver(editor)
    })
    return () => {
      isOver = true
      ahead?.cancel()
      const shown = untrack(() => editor)
      if (shown !== undefined) earlierStates.set(shown.state.doc, shown.state)
      shown?.destroy()
      editor = undefined
    }
  }

  $effect(() => {
    if (editor !== undefined) editor.isLocked = isLocked
  })
</script>

{#if draft}
  {const format = $derived(`${draft.form.isGzip ? 'gzip › ' : ''}${words.formats[draft.form.as]}`)}
  <div class="value-bar">
    <strong class="rest truncate">
      {isViewed ? format : words.draft(format)}
    </strong>
    <button
      type="button"
      class="icon-button"
      aria-label={words.findInText}
      title={words.findInText}
      data-testid="value-find"
      onclick={() => editor?.openSearch()}
    >
      <Icon name="search" size={14} />
    </button>
    <button
      type="button"
      class="icon-button"
      aria-label={words.loadFile}
      title={words.loadFile}
      disabled={isBusy || isViewed}
      data-testid="value-load"
      onclick={() => picker?.click()}
    >
      <Icon name="folder" size={14} />
    </button>
    <input
      type="file"
      hidden
      bind:this={picker}
      onchange={({ currentTarget }) => void load(currentTarget.files?.[0]).finally(() => (currentTarget.value = ''))}
    />
    <CopyButton text={() => draft.text.toString()} label={isViewed ? words.copyValue : words.copyDraft} />
    <button type="button" class="button" disabled={isBusy} data-testid="value-discard" onclick={discard}>
      {isViewed ? i18n.messages.app.close : words.discard}
    </button>
    <button
      type="button"
      class="button primary"
      disabled={!canSave || rival !== undefined}
      data-testid="value-save"
      onclick={() => void save()}
    >
      {words.save}
    </button>
  </div>
  {#if !isViewed}<WritesTo key={open.address.key} />{/if}
  {#if problem}<p class="value-note bad" role="alert" data-testid="value-edit-problem">{problem}</p>{/if}
  {#if current === null}<p class="value-note" role="alert" data-testid="value-stranded">{words.stranded}</p>{/if}
  {#key draft.id}<div class="editor mono" data-editor {@attach showEditor}></div>{/key}
  {#if rival}
    <div class="value-note flex-row">
      <p class="flex-fill" role="alert" data-testid="value-conflict">
        {draft.place.type === 'list' ? words.conflictInList : words.conflict}
        {#if rival.partCount > 1}<strong>{words.conflictInParts(rival.part + 1, rival.partCount)}</strong>{/if}
        {#if isRivalCapped}{words.tooLongToEdit}{/if}
      </p>
      <!-- In the place of Save, an impatient second click would press it. -->
      <button
        type="button"
        class="button"
        disabled={!canSave}
        data-testid="value-overwrite"
        onclick={() => void save()}
      >
        {words.replace}
      </button>
    </div>
    {#key rival.part}<LongText text={rival.text} label={words.now} />{/key}
    {#if rival.partCount > 1}{@render pager?.(rival)}{/if}
  {:else if !isViewed && (draft.form.as === 'exact' || draft.form.oneLine)}
    <p class="value-faint hint">{draft.form.oneLine ? words.oneLineHint : words.exactHint}</p>
  {/if}
{/if}

<style>
  .editor {
    flex: 1;
    min-height: 60px;
    margin: 0 var(--space-3) var(--space-2);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-small);
    contain: strict;
  }

  .editor:focus-within {
    outline: 2px solid var(--focus);
    outline-offset: -1px;
  }

  .hint {
    padding: 0 var(--space-3) var(--space-2);
  }
</style>
