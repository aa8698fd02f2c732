<script lang="ts">
  import Failure from '../../ui/Failure.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { startTour } from '../learn/tour-actions.ts'
  import LessonList from '../topology/inspector/LessonList.svelte'
  import RingPicture from './RingPicture.svelte'
  import StartProgress from './StartProgress.svelte'
  import { startSandbox } from './sandbox-actions.ts'

  const app = getApp()
  const text = $derived(app.messages.start)
  const { sandboxes } = app
</script>

<div class="scroll" data-testid="start-view">
  <div class="page">
    <RingPicture busy={sandboxes.starting || app.goingOn} />
    <div class="words">
      <h2>{text.heading}</h2>
      <p class="lead">{text.lead}</p>
      {#if sandboxes.starting}
        <StartProgress progress={sandboxes.progress} />
      {:else}
        <div class="actions">
          <button
            type="button"
            class="button primary large"
            data-testid="start-sandbox"
            onclick={() => void startSandbox(app, sandboxes.failure === undefined ? {} : sandboxes.wanted)}
          >
            <Icon name="play" />{sandboxes.failure === undefined ? text.button : text.again}
          </button>
          <button type="button" class="button quiet large" onclick={() => app.layout.openConnect()}>
            {text.orConnect}
          </button>
        </div>
        <p class="offer">
          <button type="button" class="icon-button" data-testid="tour-start" onclick={() => void startTour(app)}>
            <Icon name="flag" size={14} />{app.messages.tour.start}
          </button>{app.messages.tour.offer}
        </p>
        <p class="offer">
          <button
            type="button"
            class="icon-button"
            data-testid="evidence-open"
            onclick={() => (app.layout.view = 'evidence')}
          >
            <Icon name="heal" size={14} />{app.messages.evidence.open}
          </button>{app.messages.evidence.offer}
        </p>
        {#if app.lastUse.offered.length > 0}
          <button
            type="button"
            class="button"
            data-testid="go-on"
            disabled={app.goingOn}
            onclick={() => void app.goOn()}
          >
            <Icon name="clock" /><span class="truncate">
              {text.goOn(app.lastUse.offered.map(({ name }) => name).join(', '))}
            </span>
          </button>
        {/if}
      {/if}
      {#if sandboxes.failure !== undefined}
        <div class="failure"><Failure failure={sandboxes.failure} testId="start-error" /></div>
      {/if}
      <section>
        <h3 class="eyebrow">{text.thenHeading}</h3>
        <p>{app.messages.lessons.startLead}</p>
        <LessonList isWide />
      </section>
    </div>
  </div>
</div>

<style>
  .scroll {
    display: grid;
    height: 100%;
    overflow: auto;
    container-type: size;
  }

  .page {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: var(--space-5) clamp(24px, 5cqw, 64px);
    margin: auto;
    padding: var(--space-6) var(--space-5);
  }

  @container (width < 620px) {
    .page {
      flex-direction: column;
    }
  }

  .words {
    width: min(500px, 100%);
  }

  .words > h2 {
    font-size: var(--text-display);
    letter-spacing: -0.022em;
    line-height: 1.15;
    text-wrap: balance;
  }

  .lead {
    margin-top: var(--space-3);
    color: var(--ink-soft);
    font-size: var(--text-large);
    text-wrap: pretty;
  }

  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    min-height: 44px;
    margin-top: var(--space-5);
  }

  .offer {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    margin: var(--space-2) 0 0 -7px;
    color: var(--ink-faint);
  }

  .offer + .offer {
    margin-top: 0;
  }

  .offer button {
    color: var(--accent);
    font-size: inherit;
    font-weight: 600;
  }

  [data-testid='go-on'] {
    max-width: 100%;
    margin-top: var(--space-3);
  }

  .failure {
    margin-top: var(--space-4);
  }

  section {
    margin-top: var(--space-4);
    padding-top: var(--space-4);
    border-top: 1px solid var(--line);
  }

  section p {
    margin: var(--space-1) 0 var(--space-2);
    color: var(--ink-soft);
  }
</style>
