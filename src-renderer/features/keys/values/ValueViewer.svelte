<script lang="ts">
  import { onDestroy, type Snippet, untrack } from 'svelte'
  import type { FormatChoice, OpenedValue, Place } from '../../../../src-main/contract/values.ts'
  import { MAX_EDITED_BYTES } from '../../../../src-main/shared/value-limits.ts'
  import CopyButton from '../../../ui/CopyButton.svelte'
  import Failure from '../../../ui/Failure.svelte'
  import Icon from '../../../ui/Icon.svelte'
  import { TypeAhead } from '../../../ui/type-ahead.ts'
  import { formatBytes, formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { Latest, type OpenKey } from './open-key.svelte.ts'
  import DraftEditor from './DraftEditor.svelte'
  import { bytesOfBase64 } from './editor-transfer.ts'
  import LongText from './LongText.svelte'
  import { getValues } from './values.svelte.ts'

  interface Props {
    open: OpenKey
    place: Place
    isReadOnly: boolean
    /** What a member has beside its value. */
    above?: Snippet<[OpenedValue | null | undefined]>
    onsaved?: () => void
  }
  const { open, place, isReadOnly, above, onsaved }: Props = $props()
  const i18n = getLanguage()
  const values = getValues()
  const words = $derived(i18n.messages.values)
  const CHOICES = [
    'text',
    'exact',
    'hex',
    'bits',
    'hll',
    'json',
    'msgpack',
    'gzip',
    'zstd',
    'java',
    'php',
    'pickle',
  ] as const
  const latest = new Latest<OpenedValue | null>()
  const opened = $derived(latest.value)
  let format = $state<FormatChoice>('auto')
  let part = $state(0)
  let editButton = $state<HTMLButtonElement>()
  let wantsFocus = false
  let isFetching = $state(false)
  let isClosed = false
  onDestroy(() => (isClosed = true))
  const isEditable = $derived(!['stream', 'array', 'vectorset'].includes(place.type))
  const found = $derived(opened?.formats.map((each) => words.formats[each]).join(' › ') ?? '')
  const whyNotEditable = $derived.by(() => {
    if (!opened || opened.canBeEdited) return undefined
    return opened.version === '' || opened.sizeBytes > MAX_EDITED_BYTES ? words.tooLongToEdit : words.formatReadOnly
  })

  $effect(() => {
    void open.revision
    const order = { ...open.address, place, format, part }
    untrack(() => void latest.take(values.around.bridge.call('values.open', order)))
  })

  $effect(() => {
    if (editButton && wantsFocus && document.activeElement === document.body) editButton.focus()
    wantsFocus = open.draft !== undefined
  })

  function turnTo(wanted: number) {
    // Of a long value, the other parts are read in the format that the first one was found to have.
    if (opened?.formats.length === 1) format = opened.formats[0]!
    part = Math.max(0, Math.min(Math.floor(wanted) || 0, (opened?.partCount ?? 1) - 1))
  }

  function textOf(base64: string): string {
    return new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytesOfBase64(base64))
  }

  async function edit(shown: OpenedValue) {
    if (isFetching) return
    isFetching = true
    const [key, from] = [open, place]
    const isStillShown = () => !isClosed && open === key && JSON.stringify(place) === JSON.stringify(from)
    key.typeAhead = new TypeAhead(words.value)
    const failure = await key.beginDraft(from, shown, isStillShown).finally(() => (isFetching = false))
    if (key.draft === undefined) key.typeAhead = void key.typeAhead?.cancel()
    if (failure !== undefined) values.around.notices.fail(failure)
    // A value that has changed since it was shown is no conflict: the draft has the new one.
    else if (key.draft?.version !== shown.version) void key.refresh()
  }
</script>

{#snippet pager(shown: OpenedValue)}
  <div class="value-bar foot" data-testid="value-parts">
    <span class="rest value-faint">
      {shown.canBeEdited || shown.bits || !isEditable ? words.inParts : words.capped}
    </span>
    <button
      type="button"
      class="icon-button back"
      aria-label={words.previous}
      title={words.previous}
      disabled={shown.part === 0}
      onclick={() => turnTo(shown.part - 1)}
    >
      <Icon name="arrow" size={14} />
    </button>
    <input
      class="input"
      type="number"
      min="1"
      max={shown.partCount}
      aria-label={words.part}
      value={shown.part + 1}
      data-testid="value-part"
      onchange={(event) => turnTo(event.currentTarget.valueAsNumber - 1)}
    />
    <span class="value-faint">/ {formatCount(shown.partCount)}</span>
    <button
      type="button"
      class="icon-button"
      aria-label={words.next}
      title={words.next}
      disabled={shown.part + 1 === shown.partCount}
      data-testid="value-next-part"
      onclick={() => turnTo(shown.part + 1)}
    >
      <Icon name="arrow" size={14} />
    </button>
  </div>
{/snippet}

{@render above?.(opened)}
{#if latest.failure}<div class="value-failure"><Failure failure={latest.failure} /></div>{/if}
{#if open.draft}
  <DraftEditor {open} current={opened} {isReadOnly} {onsaved} {pager} />
{:else if opened === null}
  <p class="value-note" role="status">{words.memberGone}</p>
{:else if opened}
  <div class="value-bar">
    <select
      class="input"
      aria-label={words.format}
      data-testid="value-format"
      bind:value={format}
      onchange={() => (part = 0)}
    >
      <option value="auto">{format === 'auto' ? words.detected(found) : words.detect}</option>
      {#each CHOICES as each (each)}<option value={each}>{words.formats[each]}</option>{/each}
    </select>
    <span class="rest value-faint truncate">{latest.isLoading ? words.loading : formatBytes(opened.sizeBytes)}</span>
    {#if opened.storedBase64 === undefined || opened.formats[0] === 'json'}<CopyButton
        text={() => opened.text}
        label={opened.partCount > 1 ? words.copyPart : words.copyValue}
      />{/if}
    {#if opened.storedBase64 !== undefined}
      {const storedBase64 = $derived(opened.storedBase64)}
      {const {
        formats: [shownAs],
        partCount,
      } = $derived(opened)}
      <CopyButton
        text={() => textOf(storedBase64)}
        label={shownAs === 'text' && partCount > 1 ? words.copyPart : words.copyStored}
        shownLabel={shownAs === 'json' ? words.stored : undefined}
      />
    {/if}
    <button
      type="button"
      class="icon-button"
      aria-label={words.saveFile}
      title={opened.canBeSaved ? words.saveFile : words.tooLongToSave}
      disabled={!opened.canBeSaved || values.download.progress !== undefined}
      data-testid="value-download"
      onclick={() => values.download.start({ ...open.address, place }, opened.sizeBytes)}
    >
      <Icon name="disk" size={14} />
    </button>
    {#if isEditable}<button
        type="button"
        class="button"
        disabled={whyNotEditable !== undefined}
        title={whyNotEditable}
        data-testid="value-edit"
        aria-busy={isFetching}
        onclick={() => edit(opened)}
        bind:this={editButton}
      >
        {isFetching ? words.loading : isReadOnly ? words.viewWhole : words.edit}
      </button>{/if}
  </div>
  {#if opened.problem}<p class="value-note" role="status" data-testid="value-problem">
      {words.notDecoded(i18n.messages.render(opened.problem))}
    </p>{/if}
  {#if opened.bits}
    {const { first, last, setCount, totalCount } = $derived(opened.bits)}
    <p class="value-bar value-faint" data-testid="value-summary">
      {#if opened.partCount > 1 && totalCount !== undefined}{words.bitsInAll(formatCount(totalCount))}{/if}
      {words.bitsSet(formatCount(first), formatCount(last), formatCount(setCount))}
    </p>
  {:else if opened.formats[0] === 'hll'}
    <p class="value-bar value-faint" data-testid="value-summary">{words.estimate}</p>
  {/if}
  {#if opened.bits?.setCount === 0}<div class="value-scroll"></div>{:else}
    {#key opened.part}<LongText
        text={opened.text}
        label={words.value}
        isWrapped={opened.formats[0] !== 'hex'}
      />{/key}{/if}
  {#if opened.partCount > 1}
    {@render pager(opened)}
  {:else if whyNotEditable && !isReadOnly && isEditable}
    <p class="value-bar foot value-faint">{whyNotEditable}</p>
  {/if}
{:else if !latest.failure}
  <p class="value-bar value-faint">{words.loading}</p>
{/if}

<style>
  select {
    max-width: 55%;
  }

  .foot {
    border-top: 1px solid var(--line);
  }

  .foot input.input {
    width: 72px;
  }

  .back {
    scale: -1 1;
  }
</style>
