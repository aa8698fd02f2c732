<script lang="ts">
  import { getLanguage } from '../../i18n/language.svelte.ts'

  /** A server's text. It keeps its own direction, and a long one is cut until it is asked for. */
  const { text, mostLetters }: { text: string; mostLetters: number } = $props()
  const i18n = getLanguage()
  const words = $derived(i18n.messages.figures.table)
  const letters = $derived(text.length > mostLetters ? [...text] : [])
  const isLong = $derived(letters.length > mostLetters)
  let wholeText = $state<string>()
  const isWhole = $derived(wholeText === text)
</script>

<bdi class="mono" dir="ltr">{isLong && !isWhole ? `${letters.slice(0, mostLetters).join('')}…` : text}</bdi>
{#if isLong}<button
    type="button"
    class="icon-button"
    aria-expanded={isWhole}
    onclick={() => (wholeText = isWhole ? undefined : text)}
  >
    {isWhole ? words.less : words.whole}
  </button>{/if}

<style>
  button {
    height: 24px;
    color: var(--accent-strong);
    white-space: nowrap;
  }
</style>
