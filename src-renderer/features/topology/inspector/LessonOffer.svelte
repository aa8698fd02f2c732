<script lang="ts">
  import Term from '../../../ui/Term.svelte'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import LessonList from './LessonList.svelte'

  const i18n = getLanguage()
  const text = $derived(i18n.messages.lessons)
</script>

<section>
  <h3 class="eyebrow">{text.heading}</h3>
  <p>{text.lead}</p>
  <LessonList />
  <p><Term term="limits" text={i18n.messages.terms.limits.name} /></p>
</section>

<style>
  section {
    display: grid;
    gap: var(--space-1);
  }

  p {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
