<script lang="ts">
  import { untrack } from 'svelte'
  import Dialog from '../../ui/Dialog.svelte'
  import Failure from '../../ui/Failure.svelte'
  import TypedName from '../../ui/TypedName.svelte'
  import { graveActionOf } from './change-effects.ts'
  import { missingChoice } from './jobs.ts'
  import { accessOptions } from '../../ui/shell-command.ts'
  import type { ChangeDraft } from './changes.svelte.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import ShellCommand from '../topology/inspector/ShellCommand.svelte'
  import ChangeChoices from './ChangeChoices.svelte'
  import ChangePicture from './ChangePicture.svelte'

  const { draft, onclose }: { draft: ChangeDraft; onclose: () => void } = $props()
  const app = getApp()
  const { changes } = app
  const text = $derived(app.messages.changes)
  const connection = $derived(app.connections.list.find(({ connectionId }) => connectionId === draft.connectionId))
  /** As it was when the plan was made. Otherwise each key that clients write would draw a large cluster anew. */
  const topology = $derived.by(() => {
    const { connectionId } = draft
    void changes.lastPlan
    return untrack(() => app.topologies.of(connectionId))
  })
  const preview = $derived(changes.lastPlan?.preview)
  /** What concerns one of the choices stands there. */
  const refusal = $derived(
    changes.plan?.ok === false && changes.plan.about === undefined && !changes.isPlanning ? changes.plan : undefined,
  )
  const hasChoices = $derived(!['forget', 'restart', 'spread'].includes(draft.wanted.kind))
  const missing = $derived(missingChoice(draft.wanted))
  const grave = $derived(graveActionOf(draft.wanted))
  const isStopped = $derived((preview?.bigKeys.length ?? 0) > 0 && draft.settings.moveBigKeys !== true)
  const isNothing = $derived(preview !== undefined && preview.steps.length === 0)
  const nothing = $derived(
    draft.wanted.kind === 'rebalance' ? text.balanced : draft.wanted.kind === 'fix' ? text.healthy : text.nothingToDo,
  )
  let isConfirmed = $state(false)
  let starting = $state(false)
  /** The cluster may have changed since the plan was made. */
  let failure = $state.raw<Parameters<typeof app.notices.fail>[0] | undefined>(undefined)
  const mayStart = $derived(
    !starting &&
      !changes.isPlanning &&
      changes.plan?.ok === true &&
      !isNothing &&
      !isStopped &&
      isConfirmed &&
      connection?.readOnly === false,
  )

  async function start(event: SubmitEvent) {
    event.preventDefault()
    if (!mayStart) return
    starting = true
    const result = await changes.start()
    starting = false
    failure = result?.ok === false ? result : undefined
    if (result?.ok === true) onclose()
  }

  function planAgain() {
    failure = undefined
    changes.revise(draft.wanted, draft.settings)
  }
</script>

<Dialog
  title={text.titles[draft.wanted.kind] ?? draft.wanted.kind}
  lead={text.lead(connection?.name ?? '')}
  wide="all"
  testId="change-dialog"
  {onclose}
>
  <form class="stack-4" onsubmit={start} aria-busy={changes.isPlanning}>
    <div class={['columns', { single: !hasChoices }]}>
      {#if hasChoices && topology !== undefined}<ChangeChoices {draft} {preview} {topology} />{/if}
      <div class={['consequence', { old: changes.isPlanning || changes.plan?.ok === false }]}>
        {#if refusal !== undefined}<Failure failure={refusal} testId="change-refused" />{/if}
        {#if preview === undefined || topology === undefined}
          {#if changes.plan?.ok !== false}<p class="quiet">
              {missing === undefined ? text.planning : app.messages.jobs.missing[missing]}
            </p>{/if}
        {:else if isNothing && draft.wanted.kind === 'spread'}
          <p data-testid="change-nothing">{text.spread}</p>
          {#each preview.warnings as warning, index (index)}<p>{app.messages.render(warning)}</p>{/each}
        {:else if isNothing}<p data-testid="change-nothing">{nothing}</p>
        {:else}<ChangePicture {preview} wanted={draft.wanted} {topology} />{/if}
        {#if preview !== undefined && connection !== undefined && !isNothing}<ShellCommand
            {connection}
            command={preview.command + accessOptions(connection, { asksPassword: true })}
          />{/if}
      </div>
    </div>
    <footer>
      {#if failure !== undefined}<div class="wide">
          <Failure {failure} testId="change-not-started" /><button
            type="button"
            class="button"
            data-testid="change-plan-again"
            onclick={planAgain}
          >
            {text.planAgain}
          </button>
        </div>{/if}
      {#if connection !== undefined && !isNothing}<div class="name">
          <TypedName {connection} testId="change-name" onjudged={(isRight) => (isConfirmed = isRight)} />
        </div>{/if}
      <span class="quiet" role="status">{changes.isPlanning ? text.planning : ''}</span>
      <button type="button" class="button" onclick={onclose}>
        {isNothing ? app.messages.app.close : app.messages.app.cancel}
      </button>
      {#if !isNothing && connection?.readOnly === false}
        <button
          type="submit"
          class={['button primary', { danger: grave !== undefined }]}
          data-testid="change-start"
          disabled={!mayStart}
        >
          {starting ? text.starting : grave === undefined ? text.start : text.grave[grave]}
        </button>
      {/if}
    </footer>
  </form>
</Dialog>

<style>
  .columns {
    display: grid;
    grid-template-columns: minmax(240px, 300px) minmax(0, 1fr);
    gap: var(--space-5);
  }

  .columns.single {
    grid-template-columns: minmax(0, 1fr);
  }

  @media (width < 820px) {
    .columns {
      grid-template-columns: minmax(0, 1fr);
    }
  }

  .consequence {
    display: grid;
    gap: var(--space-4);
    align-content: start;
    min-width: 0;
    transition: opacity var(--quick);
  }

  /* The picture of the last plan, while another one is being made. */
  .old > :global(:not([role='alert'])) {
    opacity: 0.6;
  }

  .quiet {
    color: var(--ink-soft);
  }

  /* In sight however long the plan is. */
  footer {
    position: sticky;
    bottom: 0;
    display: flex;
    flex-wrap: wrap;
    align-items: end;
    gap: var(--space-2);
    margin: 0 calc(-1 * var(--space-5)) calc(-1 * var(--space-5));
    padding: var(--space-3) var(--space-5);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }

  .wide {
    display: flex;
    flex: 1 0 100%;
    align-items: center;
    gap: var(--space-2);
  }

  .name {
    flex: 1 1 320px;
  }

  .name:empty {
    display: none;
  }

  [role='status'] {
    flex: 1;
    align-self: center;
  }
</style>
