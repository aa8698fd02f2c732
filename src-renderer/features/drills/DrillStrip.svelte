<script lang="ts">
  import HealthMark from '../../ui/HealthMark.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { inLanguage, stepActionText } from './drill-words.ts'
  import { portsText } from '../sandbox/faults/fault-words.ts'
  import { isFault, isOfKind, portsOf, presentStep, type StepAction } from './runs.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import CheckList from './CheckList.svelte'

  /* The present step of a drill, above every view of its sandbox. */
  const app = getApp()
  const text = $derived(app.messages.drills.drill)
  const PASSED = { tone: 'ok', shape: 'check' } as const
  const MISSED = { tone: 'bad', shape: 'cross' } as const
  const sandbox = $derived(app.sandboxes.ofConnection(app.connections.selectedId ?? ''))
  const run = $derived.by(() => {
    const found = app.drills.runIn(sandbox?.sandboxId)
    return isOfKind(found, 'drill') ? found : undefined
  })
  const present = $derived(run === undefined ? -1 : presentStep(run))
  const step = $derived(run?.report?.steps[present])
  const due = $derived(step?.status === 'due' ? step.action : undefined)

  /** In the words of the node's menu. */
  function taskOf(action: StepAction): string {
    const haveEnded =
      action.kind === 'restart' &&
      sandbox?.nodes.every(({ port, status }) => status !== 'running' || !action.ports.includes(port)) === true
    return haveEnded
      ? app.messages.faults.do.start(portsText(action.ports, app.messages))
      : stepActionText(action, app.messages)
  }

  function howTo(action: StepAction): string {
    const { length } = portsOf(action)
    if (!isFault(action) || app.layout.view !== 'topology') return ''
    if (length === 0) return text.how.all
    return length === 1 ? text.how.one : text.how.several
  }

  function showAll() {
    app.drills.show(run!)
    app.layout.view = 'drills'
  }
</script>

{#if run?.report !== undefined}
  {const { title, steps, metCount, checkCount } = $derived(run.report)}
  <section
    aria-label={app.messages.drills.pages.drills}
    class={{ due: due !== undefined }}
    data-testid="drill-strip"
    data-step={present}
    data-status={step?.status ?? run.status}
  >
    <div class="words" aria-live="polite">
      {#if step === undefined}
        <p>
          <strong>
            {inLanguage(title, app.language.tag)}{app.messages.app.colon}{run.status === 'done'
              ? text.score(metCount, checkCount)
              : app.messages.drills.run.status[run.status]}
          </strong>
        </p>
      {:else}
        <p>
          <small class="text-note">{text.stepOf(present + 1, steps.length)}</small>
          <strong data-testid="drill-task">
            {due !== undefined
              ? taskOf(due)
              : step.action?.kind === 'wait'
                ? stepActionText(step.action, app.messages)
                : text.acting}
          </strong>
          {#if due !== undefined}<small class="text-note">{howTo(due)}</small>{/if}
        </p>
        {#if step.say !== undefined && (due !== undefined || step.action === undefined || step.checks.length === 0)}<p
            class="text-note"
          >
            {inLanguage(step.say, app.language.tag)}
          </p>{/if}
        {#if due === undefined}
          <CheckList checks={step.checks} isInline />
        {:else if present > 0}
          {const { checks } = $derived(steps[present - 1]!)}
          {const met = $derived(checks.filter(({ status }) => status === 'met').length)}
          <p class="flex-row-tight text-note" data-testid="drill-before">
            <HealthMark {...met === checks.length ? PASSED : MISSED} size={12} />{text.stepDone(
              present,
            )}{checks.length === 0 ? '' : `${app.messages.app.colon}${text.score(met, checks.length)}`}
          </p>
        {/if}
      {/if}
    </div>
    {#if due !== undefined}<button
        type="button"
        class={['button', { primary: !isFault(due) }]}
        data-testid="drill-act"
        onclick={() => void app.drills.act(run)}
      >
        {isFault(due) ? text.act : text.actNow}
      </button>{/if}
    <button
      type="button"
      class={['button', { quiet: step !== undefined }]}
      data-testid="drill-details"
      onclick={showAll}
    >
      {step === undefined ? text.results : text.details}<Icon name="arrow" size={14} />
    </button>
  </section>
{/if}

<style>
  /* High enough for most steps, so that the graph below does not jump from one to the next. */
  section {
    display: flex;
    flex: none;
    gap: var(--space-2);
    align-items: center;
    min-height: 66px;
    padding: var(--space-1) var(--space-3) var(--space-1) var(--space-4);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }

  .due {
    background: var(--accent-soft);
  }

  .words {
    flex: 1;
    min-width: 0;
    max-height: 130px;
    overflow: hidden;
    overflow-wrap: anywhere;
  }

  strong {
    margin: 0 var(--space-1);
  }
</style>
