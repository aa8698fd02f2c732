<script lang="ts">
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  interface Props {
    /** Where each page up to the shown one starts. */
    cursors: readonly (string | undefined)[]
    next: string | undefined
    isLoading: boolean
    rowCount: number
    onturn: (cursors: readonly (string | undefined)[]) => void
  }
  const { cursors, next, isLoading, rowCount, onturn }: Props = $props()
  const i18n = getLanguage()
  const words = $derived(i18n.messages.values)
</script>

{#if cursors.length > 1 || next !== undefined}
  <div class="value-bar">
    <span class="rest value-faint" data-testid="members-page">
      {isLoading ? words.loading : words.page(cursors.length, rowCount)}
    </span>
    <button type="button" class="button" disabled={cursors.length === 1} onclick={() => onturn(cursors.slice(0, -1))}>
      {words.previous}
    </button>
    <button
      type="button"
      class="button"
      disabled={next === undefined}
      data-testid="members-next"
      onclick={() => isLoading || onturn([...cursors, next])}
    >
      {words.next}
    </button>
  </div>
{/if}

<style>
  div {
    border-top: 1px solid var(--line);
  }
</style>
