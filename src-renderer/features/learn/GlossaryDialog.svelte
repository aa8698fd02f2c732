<script lang="ts">
  import Dialog from '../../ui/Dialog.svelte'
  import TermSource from '../../ui/TermSource.svelte'
  import { termsMatching } from './terms.ts'
  import { getLayout } from '../../app/layout.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const i18n = getLanguage()
  const layout = getLayout()
  const text = $derived(i18n.messages.glossary)
  let query = $state('')
  const found = $derived(termsMatching(query, i18n.messages.terms))
</script>

<Dialog title={text.title} lead={text.lead} testId="glossary" wide onclose={() => layout.closeDialog()}>
  <!-- svelte-ignore a11y_autofocus -->
  <input
    class="input"
    type="text"
    autofocus
    autocomplete="off"
    spellcheck="false"
    data-testid="glossary-search"
    aria-label={text.search}
    placeholder={text.search}
    bind:value={query}
  />
  <span class="visually-hidden" role="status">{text.found(found.length)}</span>
  {#key query}
    <div class="list">
      <dl>
        {#each found as term (term)}
          <div data-testid="glossary-entry" data-term={term}>
            <dt class="text-strong">{i18n.messages.terms[term].name}</dt>
            <dd>
              {#each i18n.messages.terms[term].meaning as paragraph (paragraph)}<p class="text-soft">
                  {paragraph}
                </p>{/each}<TermSource {term} />
            </dd>
          </div>
        {/each}
      </dl>
      {#if found.length === 0}<p class="text-soft">{text.none}</p>{/if}
    </div>
  {/key}
</Dialog>

<style>
  .list {
    height: min(520px, 100vh - 240px);
    overflow: auto;
  }

  dl > div {
    display: grid;
    grid-template-columns: 150px minmax(0, 1fr);
    gap: var(--space-4);
    padding: var(--space-3) var(--space-2) var(--space-3) 0;
    border-top: 1px solid var(--line);
  }

  p + p {
    margin-top: var(--space-1);
  }
</style>
