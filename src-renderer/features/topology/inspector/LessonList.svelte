<script lang="ts">
  import { LESSONS } from '../../learn/lessons/lessons.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { openTrial } from '../../learn/trial-start.ts'
  import StepMark from './StepMark.svelte'

  /** The lessons in their order. `isWide`: there is room to say what each is about. */
  const { isWide = false }: { isWide?: boolean } = $props()
  const app = getApp()
  const { trials } = app
  const current = $derived(trials.step === undefined ? undefined : trials.of(app.connections.selectedId))
</script>

<ol data-testid="lessons" class={{ wide: isWide }}>
  {#each LESSONS as id, index (id)}
    {const { title, hint } = $derived(app.messages.lessons.names[id])}
    <li>
      <button
        type="button"
        data-testid="lesson-{id}"
        disabled={app.sandboxes.starting || app.goingOn}
        onclick={() => void openTrial(id, app)}
      >
        <StepMark number={index + 1} isDone={trials.finished.has(id)} isNow={current?.id === id} />
        <span class="title">{title}</span>
        {#if current?.id === id}<small class="text-note">
            {app.messages.trials.progress(trials.doneCount, current.steps.length)}
          </small>{:else if isWide}<small class="text-note">{hint}</small>{/if}
      </button>
    </li>
  {/each}
</ol>

<style>
  button {
    display: grid;
    grid-template-columns: auto 1fr auto;
    gap: 10px;
    align-items: center;
    width: calc(100% + 16px);
    margin: 0 -8px;
    padding: 4px 8px;
    border: 0;
    border-radius: var(--radius);
    background: none;
    text-align: left;
  }

  button:enabled:hover {
    background: var(--surface-hover);
    cursor: pointer;
  }

  .wide button {
    grid-template-columns: auto 188px 1fr;
  }

  .wide .title {
    color: var(--accent-strong);
    font-weight: 600;
  }
</style>
