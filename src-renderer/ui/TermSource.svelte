<script lang="ts">
  import { TERM_SOURCES, type TermId } from '../features/learn/term-sources.ts'
  import { getLanguage } from '../i18n/language.svelte.ts'

  /** The link opens in a new tab, which the desktop app hands to the user's browser. */
  const { term }: { term: TermId } = $props()
  const i18n = getLanguage()
  const source = $derived(TERM_SOURCES[term])
</script>

<span>
  {i18n.messages.termSource}<a href={source.url} target="_blank" rel="noreferrer" lang="en" data-testid="term-source">
    {source.title}
  </a>
</span>

<style>
  span {
    display: block;
    margin-top: var(--space-2);
    color: var(--ink-faint);
    font-size: var(--text-small);
  }

  a {
    color: var(--accent);
    text-underline-offset: 2px;
  }
</style>
