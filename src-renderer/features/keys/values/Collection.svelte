<script lang="ts">
  import { tick, untrack } from 'svelte'
  import type { CollectionType, Place } from '../../../../src-main/contract/values.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import type { OpenKey } from './open-key.svelte.ts'
  import MemberDetail from './MemberDetail.svelte'
  import MemberTable from './MemberTable.svelte'
  import StreamDialog, { type StreamAction } from './StreamDialog.svelte'
  import StreamGroups from './StreamGroups.svelte'

  const { open, type, isReadOnly }: { open: OpenKey; type: CollectionType; isReadOnly: boolean } = $props()
  const i18n = getLanguage()
  const words = $derived(i18n.messages.values)
  /** A member of a set is its own name, so it is no longer there once its draft is saved. */
  let chosen = $state.raw(untrack(() => (type === 'set' || type === 'zset' ? undefined : open.draft?.place)))
  /** A draft is only ever shown under the member that it is saved to. */
  const place = $derived(open.draft?.place ?? chosen)
  let page = $state<'entries' | 'groups'>('entries')
  let action = $state.raw<StreamAction>()
  let opener: Element | null = null

  function show(member: Place) {
    opener = document.activeElement
    chosen = member
  }

  async function back() {
    chosen = undefined
    await tick()
    if (opener instanceof HTMLElement) opener.focus()
  }
</script>

{#if place !== undefined && place.type !== 'string' && place.type !== 'ReJSON-RL'}
  <MemberDetail {open} {place} {isReadOnly} onmove={(to) => (chosen = to)} onback={back} />
{/if}
<!-- It is only hidden, so that it is still on its page when the user comes back. -->
<div class={['members', { away: place !== undefined }]}>
  {#if type === 'stream'}
    <div class="value-bar switch">
      <div class="segmented">
        {#each ['entries', 'groups'] as const as each (each)}<button
            type="button"
            aria-pressed={page === each}
            data-testid="stream-{each}"
            onclick={() => (page = each)}
          >
            {words[each]}
          </button>{/each}
      </div>
      <span class="rest"></span>
      {#if page === 'groups'}
        <button
          type="button"
          class="button"
          disabled={isReadOnly}
          data-testid="stream-new-group"
          onclick={() => (action = { kind: 'createGroup' })}
        >
          {words.streams.createGroup.title}
        </button>
      {:else}
        <button
          type="button"
          class="button"
          disabled={isReadOnly}
          data-testid="stream-trim"
          onclick={() => (action = { kind: 'trim' })}
        >
          {words.streams.trim.action}…
        </button>
      {/if}
    </div>
  {/if}
  {#if page === 'groups'}
    <StreamGroups {open} {isReadOnly} onopen={show} onask={(asked) => (action = asked)} />
  {:else}
    <MemberTable {open} {type} {isReadOnly} onopen={show} />
  {/if}
</div>

{#if action !== undefined}<StreamDialog {open} {action} onclose={() => (action = undefined)} />{/if}

<style>
  .members {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
  }

  .away {
    display: none;
  }

  .switch {
    padding-bottom: var(--space-1);
  }
</style>
