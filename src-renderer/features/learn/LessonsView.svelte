<script lang="ts">
  import { getApp } from '../../app/app-state.svelte.ts'
  import Icon from '../../ui/Icon.svelte'
  import ReadingPage from '../../ui/ReadingPage.svelte'
  import StartProgress from '../sandbox/StartProgress.svelte'
  import Failure from '../../ui/Failure.svelte'
  import LessonList from '../topology/inspector/LessonList.svelte'
  import { startTour } from './tour-actions.ts'

  const app = getApp()
  const { sandboxes } = app
  const text = $derived(app.messages.lessons)
</script>

<ReadingPage title={text.heading} lead={text.lead} testId="lessons-view">
  {#if sandboxes.starting}<StartProgress progress={sandboxes.progress} />{/if}
  {#if sandboxes.failure !== undefined && app.connections.selected === undefined}<Failure
      failure={sandboxes.failure}
    />{/if}
  <LessonList isWide />
  <div class="flex-row flex-wrap">
    <button type="button" class="button" disabled={sandboxes.starting} onclick={() => void startTour(app)}>
      <Icon name="flag" size={14} />{app.messages.tour.start}
    </button>
    <button type="button" class="button" onclick={() => app.layout.openSheet('glossary')}>
      <Icon name="book" size={14} />{app.messages.glossary.title}
    </button>
  </div>
</ReadingPage>
