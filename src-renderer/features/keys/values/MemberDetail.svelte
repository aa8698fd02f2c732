<script lang="ts">
  import type { OpenedValue, Place } from '../../../../src-main/contract/values.ts'
  import Icon from '../../../ui/Icon.svelte'
  import { formatTimeLeft, labelOf, type MemberPlace, timeOfEntry } from './member-form.ts'
  import { selectText } from '../../../ui/select-text.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import type { OpenKey } from './open-key.svelte.ts'
  import EditDialog from './EditDialog.svelte'
  import ExpiryDialog from './ExpiryDialog.svelte'
  import RemoveMemberDialog from './RemoveMemberDialog.svelte'
  import VectorDetail from './VectorDetail.svelte'
  import ValueViewer from './ValueViewer.svelte'

  interface Props {
    open: OpenKey
    place: MemberPlace
    isReadOnly: boolean
    onmove: (place: Place) => void
    onback: () => void
  }
  const { open, place, isReadOnly, onmove, onback }: Props = $props()
  const i18n = getLanguage()
  const words = $derived(i18n.messages.values)
  const label = $derived(labelOf(place, words))
  const lockReason = $derived(isReadOnly ? i18n.messages.errors.READ_ONLY : undefined)
  /** With the value that the user saw when they asked. */
  let asked = $state.raw<{ readonly what: 'remove' | 'score' | 'expiry'; readonly seen: OpenedValue }>()
  let score = $state('')
  const close = () => (asked = undefined)

  function ask(what: 'remove' | 'score' | 'expiry', seen: OpenedValue) {
    score = seen.score ?? ''
    asked = { what, seen }
  }

  /** A member of a set is its own name, so that it is another member after a change. */
  function saved() {
    if (place.type === 'set' || place.type === 'zset') onback()
  }
</script>

{#snippet above(opened: OpenedValue | null | undefined)}
  <div class="value-bar member" data-testid="member-detail">
    <button
      type="button"
      class="icon-button back"
      aria-label={words.back}
      title={open.draft ? words.finishDraft : words.back}
      disabled={open.draft !== undefined}
      data-testid="member-back"
      onclick={onback}
      {@attach (button) => button.focus()}
    >
      <Icon name="arrow" size={14} />
    </button>
    <strong class="rest truncate mono"><bdi>{label}</bdi></strong>
    {#if opened && place.type !== 'array' && place.type !== 'vectorset'}
      {const isLocked = $derived(isReadOnly || open.draft !== undefined)}
      {#if opened.score !== undefined}
        <button
          type="button"
          class="button"
          disabled={isLocked}
          title={lockReason ?? words.setScore}
          data-testid="member-score"
          onclick={() => ask('score', opened)}
        >
          {words.score}{i18n.messages.app.colon}{opened.score}
        </button>
      {:else if opened.ttlMs !== undefined}
        <button
          type="button"
          class="button"
          disabled={isLocked}
          title={lockReason ?? words.setFieldExpiry}
          data-testid="member-expiry"
          onclick={() => ask('expiry', opened)}
        >
          {words.expires}{i18n.messages.app.colon}{opened.ttlMs < 0
            ? words.never
            : words.after(formatTimeLeft(opened.ttlMs))}
        </button>
      {:else if place.type === 'stream'}
        <span class="value-faint">{timeOfEntry(place.id)}</span>
      {/if}
      <button
        type="button"
        class="button"
        disabled={isLocked}
        title={lockReason}
        data-testid="member-remove"
        onclick={() => ask('remove', opened)}
      >
        {words.remove}
      </button>
    {/if}
  </div>
  {#if place.type === 'stream' && opened?.fieldNames}
    <label class="value-bar fields">
      <span class="field-label">{words.field}</span>
      <select
        class="input rest mono"
        value={place.fieldIndex}
        data-testid="entry-field"
        onchange={(event) => onmove({ ...place, fieldIndex: event.currentTarget.selectedIndex })}
      >
        {#each opened.fieldNames as name, at (at)}<option value={at}>{name}</option>{/each}
      </select>
    </label>
  {/if}
{/snippet}

{#if place.type === 'vectorset'}
  {@render above(undefined)}
  <VectorDetail {open} name={place.name} onopen={(name) => onmove({ type: 'vectorset', name })} />
{:else}
  <ValueViewer {open} {place} {isReadOnly} onsaved={saved} {above} />
{/if}

{#if asked?.what === 'remove' && place.type !== 'array' && place.type !== 'vectorset'}
  <RemoveMemberDialog {open} {place} seen={asked.seen} ondone={onback} onclose={close} />
{:else if asked?.what === 'score' && place.type === 'zset'}
  {const seenScore = $derived(asked.seen.score ?? '')}
  <EditDialog
    key={open.address.key}
    title={words.setScore}
    action={words.save}
    run={() => open.edit({ kind: 'score', name: place.name, seenScore, score: score.trim() })}
    onclose={close}
  >
    <!-- svelte-ignore a11y_autofocus -->
    <label class="field">
      <span>{words.score}</span><input
        class="input mono"
        name="score"
        bind:value={score}
        required
        autofocus
        {@attach selectText}
        autocomplete="off"
      />
    </label>
  </EditDialog>
{:else if asked?.what === 'expiry' && place.type === 'hash'}
  <ExpiryDialog
    {open}
    field={place.name}
    ttlMs={(asked.seen.ttlMs ?? -1) < 0 ? undefined : asked.seen.ttlMs}
    onclose={close}
  />
{/if}

<style>
  .member {
    flex-wrap: nowrap;
    padding-left: var(--space-1);
  }

  .member:not(:has(+ :global(.value-note))),
  .fields {
    padding-bottom: 0;
  }

  .back {
    scale: -1 1;
  }
</style>
