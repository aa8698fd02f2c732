<script lang="ts">
  import Term from '../../../ui/Term.svelte'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import LessonList from './LessonList.svelte'

  const app = getApp()
  const text = $derived(app.messages.lessons)
</script>

<section>
  <h3 class="eyebrow">{text.heading}</h3>
  <p>{text.lead}</p>
  <LessonList />
  <p><Term term="limits" text={app.messages.terms.limits.name} /></p>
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
