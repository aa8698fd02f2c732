<script lang="ts">
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getValues } from './values.svelte.ts'

  /** Quotes and blanks in a typed name may mean something else than they seem to. */
  const { typed }: { typed: string } = $props()
  const MAX_SHOWN_CHARS = 300
  const i18n = getLanguage()
  const { bridge } = getValues().around
  let shown = $state<string>()

  $effect(() => {
    const asked = typed
    let isLatest = true
    // A name that is refused gets its message when the dialog is confirmed.
    void bridge.call('values.exactName', { typed: asked }).then((name) => {
      if (isLatest) shown = name.ok && name.value !== asked && asked !== '' ? name.value : undefined
    })
    return () => (isLatest = false)
  })
</script>

{#if shown !== undefined}
  <p class="value-faint wrap-anywhere" role="status" data-testid="value-name-preview">
    {i18n.messages.values.shownAs}
    <bdi class="mono">{shown.length > MAX_SHOWN_CHARS ? `${shown.slice(0, MAX_SHOWN_CHARS)}…` : shown}</bdi>
  </p>
{/if}
