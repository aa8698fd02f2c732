<script lang="ts">
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import WithTerms from '../../../ui/WithTerms.svelte'
  import { stepWords, trialWords } from '../../learn/trial-words.ts'
  import { isLesson, lessonAfter, needsSandbox } from '../../learn/lessons/lessons.ts'
  import { sceneIn } from '../../learn/trial-scene.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { startTrial } from '../../learn/trial-start.ts'
  import type { Trial } from '../../learn/trials.svelte.ts'
  import CheckReport from './CheckReport.svelte'
  import StepMark from './StepMark.svelte'
  import TrialTask from './TrialTask.svelte'

  /** The steps of a trial or a lesson. The page ticks them off by itself. */
  const { trial, connection }: { trial: Trial; connection: ConnectionInfo } = $props()
  const app = getApp()
  const text = $derived(app.messages.trials)
  const lessons = $derived(app.messages.lessons)
  const doneCount = $derived(app.trials.doneCount)
  const check = $derived(app.trials.check)
  const words = $derived(trial.steps.map((step) => stepWords(step, app.messages)))
  const end = $derived(trialWords(trial.id, app.messages).end)
  const isOver = $derived(doneCount === trial.steps.length)
  const lesson = $derived(isLesson(trial.id) ? trial.id : undefined)
  const next = $derived(lesson && lessonAfter(lesson))
  const leaveHint = $derived(
    lesson === undefined ? text.leaveHint : needsSandbox(lesson) ? lessons.leaveHint : undefined,
  )
  const canStart = $derived(
    lesson !== undefined || (app.topology !== undefined && sceneIn(app.topology, connection) !== undefined),
  )
  let list: HTMLElement
  let footer: HTMLElement

  // The present step stays in sight. It also takes the focus if that was lost with the button of the step before.
  $effect(() => {
    const present = list.children[doneCount] ?? footer
    present.scrollIntoView({ block: 'nearest' })
    if (document.activeElement === document.body) present.querySelector<HTMLElement>('.button')?.focus()
  })

  function leave() {
    app.trials.end()
    app.selection.clear()
  }
</script>

<div
  class={['stack', { tall: !app.layout.narrow }]}
  data-testid="trial"
  data-trial={trial.id}
  data-done={doneCount}
  data-over={isOver}
>
  <p class="visually-hidden" role="status">{words[doneCount - 1]?.why} {words[doneCount]?.task ?? end}</p>
  <ol bind:this={list}>
    {#each trial.steps as step, index (index)}
      {const { task, why } = $derived(words[index]!)}
      {const isNow = $derived(index === doneCount)}
      {const isLatest = $derived(index === doneCount - 1)}
      <li
        class={{ now: isNow, latest: isLatest }}
        aria-current={isNow ? 'step' : undefined}
        data-testid="trial-step"
        data-step={step.id}
      >
        <StepMark number={index + 1} isDone={index < doneCount} {isNow} />
        <div>
          <p>{task}</p>
          {#if isNow}<TrialTask {step} sandbox={app.sandboxes.ofConnection(connection.connectionId)} />{/if}
          {#if index < doneCount && why !== undefined}<p class="why" data-testid="trial-why">
              <WithTerms text={why} />
            </p>{/if}
          {#if isLatest && step.action?.kind === 'check' && check?.result.ok}
            <CheckReport report={check.result.value} atMs={check.atMs} outdated={false} />
          {/if}
        </div>
      </li>
    {/each}
  </ol>
  {#if isOver}<p class="end" data-testid="trial-end"><WithTerms text={end} /></p>{/if}
  <div class="actions" bind:this={footer}>
    {#if isOver && next !== undefined}
      <button
        type="button"
        class="button primary next"
        data-testid="lesson-next"
        disabled={app.sandboxes.starting}
        onclick={() => void startTrial(next, app)}
      >
        {lessons.next(lessons.names[next].title)}
      </button>
    {/if}
    {#if trial.id === 'failover' || trial.id === 'quorum'}
      <button type="button" class="button" onclick={() => app.layout.chooseTopologyMode('views')}>
        {text.toSentinels}
      </button>
    {/if}
    {#if isOver || (lesson !== undefined && doneCount > 0)}
      <button
        type="button"
        class="button"
        disabled={!canStart}
        title={canStart ? undefined : text.noScene}
        onclick={() => void startTrial(trial.id, app)}
      >
        {text.again}
      </button>
    {/if}
    <button
      type="button"
      class="button quiet"
      data-testid="trial-leave"
      title={isOver ? undefined : leaveHint}
      onclick={leave}
    >
      {text.leave}
    </button>
  </div>
  {#if !isOver && doneCount > 0 && leaveHint !== undefined}<small class="text-faint text-small">{leaveHint}</small>{/if}
</div>

<style>
  .stack,
  ol {
    position: relative;
    display: grid;
    gap: var(--space-3);
  }

  li {
    display: grid;
    grid-template-columns: 20px minmax(0, 1fr);
    gap: 10px;
    color: var(--ink-soft);
  }

  li > div {
    display: grid;
    gap: var(--space-2);
  }

  .now {
    color: var(--ink);
  }

  .now p {
    font-weight: 600;
  }

  .why {
    padding-left: var(--space-2);
    border-left: 2px solid var(--ok);
    text-wrap: pretty;
  }

  .latest .why {
    color: var(--ink);
  }

  li,
  .actions {
    scroll-margin: var(--space-3);
  }

  /* In a wide window, notices cover the lower end of the inspector. */
  .tall {
    padding-bottom: 80px;
  }

  .tall :is(li, .actions) {
    scroll-margin-bottom: 96px;
  }

  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    align-items: center;
  }

  .next {
    width: 100%;
  }

  .end {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius);
    background: var(--ok-soft);
    color: var(--ink);
    text-wrap: pretty;
  }
</style>
