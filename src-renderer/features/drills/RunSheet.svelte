<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { Run, RunSettings } from '../../../src-main/contract/model.ts'
  import Failure from '../../ui/Failure.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import RunStatus from './RunStatus.svelte'

  /* A page of runs: the settings of the next one, the one that is shown, and those before. */
  interface Props {
    heading: string
    lead: string
    /** Undefined while nothing can be started. */
    settings: RunSettings | undefined
    run: Run | undefined
    /** What the shown run was. */
    title: string
    /** Above the row of fields. */
    choices?: Snippet
    fields: Snippet
    /** Below that row. */
    notes?: Snippet
    report: Snippet
    earlier: Snippet
  }
  const { heading, lead, settings, run, title, choices, fields, notes, report, earlier }: Props = $props()
  const app = getApp()
  const drills = app.drills
  const text = $derived(app.messages.drills.run)
  const engines = $derived(app.info?.engines ?? (['embedded'] as const))
  const other = $derived(drills.going?.runId === run?.runId ? undefined : drills.going)
  const runId = $derived(run?.runId)
  let result = $state<HTMLElement>()
  let isFirst = true

  // A run that was just started or chosen comes into sight. It also takes the focus, because the start button is disabled now.
  $effect(() => {
    if (runId !== undefined && !isFirst) {
      result?.focus({ preventScroll: true })
      result?.scrollIntoView({ block: 'nearest' })
    }
    isFirst = false
  })

  function start(event: SubmitEvent) {
    event.preventDefault()
    if (settings !== undefined) void drills.start(settings)
  }
</script>

<div class="scroll">
  <div class="sheet">
    <header>
      <h2>{heading}</h2>
      <p>{lead}</p>
    </header>
    {#if drills.loadFailure !== undefined}<Failure failure={drills.loadFailure} />{/if}
    <form onsubmit={start}>
      {@render choices?.()}
      <div class="fields">
        {@render fields()}
        <label class="field">
          <span>{text.engine}</span>
          <select class="input" data-testid="run-engine" bind:value={drills.engine}>
            {#each engines as engine (engine)}<option value={engine}>
                {app.messages.start.engines[engine]}
              </option>{/each}
          </select>
        </label>
        <button
          type="submit"
          class="button primary start"
          data-testid="run-start"
          disabled={settings === undefined || drills.going !== undefined || drills.isAsking}
        >
          <Icon name="play" size={14} />{text.start}
        </button>
      </div>
      {@render notes?.()}
    </form>
    {#if other !== undefined}
      {const { kind } = $derived(other.settings)}
      <p class="other" role="status" data-testid="run-other">
        {text.otherGoing(app.messages.drills.pages[kind === 'drill' ? 'drills' : kind])}<button
          type="button"
          class="button"
          onclick={() => drills.show(other)}
        >
          {text.showIt}
        </button>
      </p>
    {/if}
    {#if run === undefined}
      <p class="note">{text.ownSandbox}</p>
    {:else}
      <section
        class="result"
        tabindex="-1"
        aria-label={title}
        bind:this={result}
        data-testid="run"
        data-status={run.status}
        data-run={run.runId}
      >
        <RunStatus {run} {title} />
        {@render report()}
      </section>
    {/if}
    {@render earlier()}
  </div>
</div>

<style>
  .scroll {
    position: relative;
    height: 100%;
    overflow: auto;
    scroll-padding: var(--space-3);
  }

  .sheet,
  form,
  .result {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
  }

  .sheet {
    max-width: 1080px;
    margin: 0 auto;
    padding: var(--space-4) var(--space-5) var(--space-5);
  }

  h2 {
    margin-bottom: var(--space-1);
    font-size: var(--text-title);
  }

  p {
    color: var(--ink-soft);
    text-wrap: pretty;
  }

  .fields {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-3);
    align-items: start;
  }

  .fields :global(input.input) {
    width: 96px;
  }

  .fields :global(select) {
    height: 32px;
  }

  .start {
    min-height: 32px;
    margin-top: 21px;
  }

  .other {
    display: flex;
    gap: var(--space-3);
    align-items: center;
  }

  .result {
    align-content: start;
    padding: var(--space-3) var(--space-4) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-large);
    outline: none;
    background: var(--surface);
  }

  /* Room for what is to come, so that it appears in sight. */
  .result:is([data-status='starting'], [data-status='running']) {
    min-height: 380px;
  }

  .sheet :global(.note) {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
