<script lang="ts">
  import FindingCard from '../../ui/FindingCard.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { inLanguage, stepActionText } from './drill-words.ts'
  import { isFault, presentStep, type RunOf } from './runs.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import StepMark from '../topology/inspector/StepMark.svelte'
  import ApplicationVerdict from './ApplicationVerdict.svelte'
  import CheckList from './CheckList.svelte'
  import { connectionOf, showSandbox } from './show-sandbox.ts'
  import StopwatchChart from './StopwatchChart.svelte'

  const { run, report }: { run: RunOf<'drill'>; report: NonNullable<RunOf<'drill'>['report']> } = $props()
  const app = getApp()
  const text = $derived(app.messages.drills.drill)
  const present = $derived(presentStep(run))
  const isDue = $derived(report.steps[present]?.status === 'due')
  const isDone = $derived(run.status === 'done')
  let list: HTMLElement

  // The present step stays in sight, and in the end the score. The step also takes the focus if that was lost with the button of the step before.
  $effect(() => {
    const step = list.children[present]
    const inSight = isDone ? list.previousElementSibling : step
    inSight?.scrollIntoView({ block: 'nearest' })
    if (isDue && document.activeElement === document.body)
      step?.querySelector<HTMLElement>('[data-testid=drill-act]')?.focus()
  })
</script>

{#if report.application !== undefined}<ApplicationVerdict
    application={report.application}
    isRunning={run.status === 'running'}
  />{/if}
{#if isDone}
  <div role="status" data-testid="drill-score" data-met={report.metCount} data-of={report.checkCount}>
    <FindingCard tone={report.metCount === report.checkCount ? 'ok' : 'bad'} code="score">
      <strong>{text.score(report.metCount, report.checkCount)}</strong>
    </FindingCard>
  </div>
{/if}
<ol bind:this={list}>
  {#each report.steps as { say, action, status, checks }, index (index)}
    {const isNow = $derived(index === present)}
    <li
      class={{ now: isNow, ahead: status === 'ahead' }}
      aria-current={isNow ? 'step' : undefined}
      data-testid="drill-step"
      data-status={status}
    >
      <StepMark number={index + 1} isDone={status === 'done'} {isNow} />
      <div class="stack-1 wrap-anywhere">
        <div aria-live={isNow ? 'polite' : undefined}>
          {#if action !== undefined}<strong>
              {isNow && isDue ? `${text.yourTurn}${app.messages.app.colon}` : ''}{stepActionText(action, app.messages)}
            </strong>{/if}
          {#if say !== undefined}<p>{inLanguage(say, app.language.tag)}</p>{/if}
        </div>
        {#if isNow && isDue && action !== undefined}
          <div class="actions">
            {#if isFault(action)}<button
                type="button"
                class="button primary"
                data-testid="drill-in-graph"
                disabled={connectionOf(run, app) === undefined}
                onclick={() => showSandbox(run, app)}
              >
                <Icon name="topology" size={14} />{text.inGraph}
              </button>{/if}
            <button
              type="button"
              class={['button', { primary: !isFault(action) }]}
              data-testid="drill-act"
              onclick={() => void app.drills.act(run)}
            >
              {isFault(action) ? text.act : text.actNow}
            </button>
          </div>
        {/if}
        <CheckList {checks} />
      </div>
    </li>
  {/each}
</ol>
{#each report.stopwatches as reading, index (index)}<StopwatchChart {reading} />{/each}

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-3);
    padding: var(--space-2);
    border-radius: var(--radius);
  }

  .now {
    background: var(--accent-soft);
  }

  .ahead,
  p {
    color: var(--ink-soft);
  }

  .actions {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    margin: var(--space-1) 0;
  }
</style>
