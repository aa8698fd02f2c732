<script lang="ts">
  import { onDestroy, untrack } from 'svelte'
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import CopyButton from '../../../ui/CopyButton.svelte'
  import EmptyState from '../../../ui/EmptyState.svelte'
  import Failure from '../../../ui/Failure.svelte'
  import JobProgress from '../../../ui/JobProgress.svelte'
  import { KEY_TYPES } from './member-form.ts'
  import { formatBytes } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getKeys } from '../keys.svelte.ts'
  import { type Done, OpenKey } from './open-key.svelte.ts'
  import { getKeyspace } from '../keyspace-context.ts'
  import Collection from './Collection.svelte'
  import DraftEditor from './DraftEditor.svelte'
  import KeyHeadBar from './KeyHeadBar.svelte'
  import ValueViewer from './ValueViewer.svelte'
  import './values.css'
  import { getValues } from './values.svelte.ts'

  interface Props {
    connection: ConnectionInfo
    name: string
    onchanged: () => void
    onrenamed: (name: string) => void
    onduplicated: (name: string) => void
    ongone: () => void
  }
  const { connection, name, onchanged, onrenamed, onduplicated, ongone }: Props = $props()
  const i18n = getLanguage()
  const values = getValues()
  const keys = getKeys()
  const address = getKeyspace()
  const words = $derived(i18n.messages.values)
  const { download } = values
  const open = untrack(
    () => new OpenKey(values, { ...address, key: name }, { onEdited, onEndedLate: () => keys.reopenCount++ }),
  )
  const head = $derived(open.head.value)
  const type = $derived(
    open.addingTo ??
      [...KEY_TYPES, 'ReJSON-RL' as const, 'array' as const, 'vectorset' as const].find((each) => each === head?.type),
  )
  /** The key has gone, or has got another type, while it was edited. */
  const isDraftStranded = $derived(
    head !== undefined && open.draft !== undefined && open.draft.place.type !== head.type,
  )
  const strandedRow = $derived(
    head === undefined || values.rowDraftOf(open.address)?.place.type === head.type
      ? undefined
      : values.rowDraftOf(open.address),
  )
  let isShown = true

  function onEdited(edit: Done, isGone: boolean) {
    // The list would take the news for that of the key that is open by now.
    if (!isShown) return void ((isGone || 'to' in edit || edit.kind === 'expire') && keys.outdate())
    if (edit.kind === 'rename') onrenamed(edit.to)
    else if (edit.kind === 'duplicate') onduplicated(edit.to)
    else if (isGone && values.hasDraft(open.address)) keys.outdate()
    else if (isGone) ongone()
    else onchanged()
  }

  $effect(() => {
    if (keys.refreshEveryS === 0) return
    const timer = setInterval(() => {
      const isInUse = open.draft !== undefined || open.isRowEdited || document.querySelector('dialog[open]') !== null
      if (!document.hidden && !isInUse && !open.head.isLoading && !open.isReadingMembers) void open.refresh()
    }, 1000 * keys.refreshEveryS)
    return () => clearInterval(timer)
  })

  $effect(() => {
    void keys.reopenCount
    untrack(() => open.isRowEdited || void open.refresh())
  })

  onDestroy(() => {
    isShown = false
    open.close()
  })
</script>

<section class="panel" aria-label={words.panel} data-testid="value-panel" aria-busy={open.head.isLoading}>
  <KeyHeadBar {open} {connection} />
  {#if download.progress}
    {const { name: savedName, doneBytes, sizeBytes } = $derived(download.progress)}
    <div class="value-bar saving" data-testid="value-saving">
      <span class="rest truncate">{words.saving} <bdi class="mono">{savedName}</bdi></span>
      <JobProgress label={words.saving} share={doneBytes / Math.max(1, sizeBytes)} widthPx={70} />
      <span class="value-faint">{formatBytes(doneBytes)} / {formatBytes(sizeBytes)}</span>
      <button type="button" class="button" data-testid="value-saving-cancel" onclick={() => download.cancel()}>
        {i18n.messages.app.cancel}
      </button>
    </div>
  {/if}
  {#if open.head.failure}<div class="value-failure">
      <Failure failure={open.head.failure} testId="value-failure" />
    </div>{/if}
  {#if strandedRow}
    <p class="value-note first" role="alert">{words.stranded}</p>
    <div class="value-bar" data-testid="row-stranded">
      <bdi class="rest mono truncate">{strandedRow.text}</bdi>
      <CopyButton text={() => strandedRow.text} label={words.copyDraft} />
      <button type="button" class="button" onclick={() => values.setRowDraft(open.address, undefined)}>
        {words.discard}
      </button>
    </div>
  {/if}
  {#if isDraftStranded}
    <DraftEditor {open} current={null} isReadOnly={connection.readOnly} />
  {:else if head?.type === 'none' && open.addingTo === undefined}
    <div class="value-scroll" data-testid="value-gone">
      <EmptyState icon="hourglass" title={words.gone} hint={words.goneHint} />
    </div>
  {:else if type === 'string' || type === 'ReJSON-RL'}
    <ValueViewer {open} place={{ type }} isReadOnly={connection.readOnly} />
  {:else if type !== undefined}
    {#key type}<Collection {open} {type} isReadOnly={connection.readOnly} />{/key}
  {:else if head !== undefined}
    <div class="value-scroll">
      <EmptyState icon="box" title={words.unknownType(head.type)} hint={words.unknownTypeHint} />
    </div>
  {/if}
</section>

<style>
  .panel {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    height: 100%;
    min-height: 0;
    background: var(--surface);
  }

  .saving {
    border-bottom: 1px solid var(--line);
  }
</style>
