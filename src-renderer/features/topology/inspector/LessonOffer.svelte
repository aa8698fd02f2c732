<script lang="ts">
  import Term from '../../../ui/Term.svelte'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import LessonList from './LessonList.svelte'

  const i18n = getLanguage()
  const text = $derived(i18n.messages.lessons)
</script>

<section class="stack-1">
  <h3 class="eyebrow">{text.heading}</h3>
  <p class="text-note">{text.lead}</p>
  <LessonList />
  <p class="text-note"><Term term="limits" text={i18n.messages.terms.limits.name} /></p>
</section>
