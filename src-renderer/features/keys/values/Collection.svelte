<script lang="ts">
  import { tick, untrack } from 'svelte'
  import type { CollectionType, Place } from '../../../../src-main/contract/values.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import type { OpenKey } from './open-key.svelte.ts'
  import MemberDetail from './MemberDetail.svelte'
  import MemberTable from './MemberTable.svelte'
  import StreamGroups from './StreamGroups.svelte'

  const { open, type, isReadOnly }: { open: OpenKey; type: CollectionType; isReadOnly: boolean } = $props()
  const i18n = getLanguage()
  const words = $derived(i18n.messages.values)
  let place = $state.raw<Place | undefined>(untrack(() => open.draft?.place))
  let page = $state<'entries' | 'groups'>('entries')
  let opener: Element | null = null

  function show(chosen: Place) {
    opener = document.activeElement
    place = chosen
  }

  async function back() {
    place = undefined
    await tick()
    if (opener instanceof HTMLElement) opener.focus()
  }
</script>

{#if place !== undefined && place.type !== 'string'}
  <MemberDetail {open} {place} {isReadOnly} onmove={(to) => (place = to)} onback={back} />
{/if}
<!-- It is only hidden, so that it is still on its page when the user comes back. -->
<div class="members" class:away={place !== undefined}>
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
    </div>
  {/if}
  {#if page === 'groups'}
    <StreamGroups {open} {isReadOnly} onopen={show} />
  {:else}
    <MemberTable {open} {type} {isReadOnly} onopen={show} />
  {/if}
</div>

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
