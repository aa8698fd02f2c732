<script lang="ts">
  import HealthMark from '../../ui/HealthMark.svelte'
  import Icon from '../../ui/Icon.svelte'
  import WithTerms from '../../ui/WithTerms.svelte'
  import { actionText } from '../actions/action-words.ts'
  import { adviceFor } from './inspector/advice.ts'
  import type { Action } from '../actions/action.ts'
  import { showFindings } from '../doctor/show-findings.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { runAction, sceneIn } from '../actions/run-action.ts'

  /** What should not stay as it is, one matter at a time, with the plans that mend it. */
  const { connectionId }: { connectionId: string } = $props()
  const app = getApp()
  const advice = $derived.by(() => {
    const scene = sceneIn(app)
    const diagnosis = app.diagnosisOf(connectionId)
    // What a change has not finished yet needs no advice.
    if (scene === undefined || diagnosis === undefined || app.changes.runningAt(connectionId) !== undefined) return []
    // An interrupted change is gone on with or taken back, not repaired: the strip above offers both.
    const isInterrupted = app.changes.of(connectionId).unfinished.length > 0
    const all = adviceFor(diagnosis, scene)
    if (!isInterrupted) return all
    return all
      .filter(({ finding }) => finding.rule !== 'slots-open')
      .map((each) => ({ ...each, actions: each.actions.filter(({ name }) => name === 'sandbox-start') }))
  })
  $effect(() => app.adviceBoard.look(connectionId, advice))
  const shown = $derived(app.adviceBoard.shown(connectionId, advice))
  const first = $derived(shown[0])

  /** Which node is started is not clear from the sentence. */
  function labelOf(action: Action): string {
    const text = actionText(action, app.messages)
    return 'act' in action && action.act.do === 'sandbox' ? `${text}${app.messages.app.colon}${action.act.port}` : text
  }
</script>

{#if first}
  <div
    class={{ urgent: first.finding.severity === 'error' }}
    role="status"
    data-testid="advice"
    data-matter={first.finding.rule}
  >
    <HealthMark tone={first.finding.severity === 'error' ? 'bad' : 'warn'} shape="bang" />
    <p><WithTerms text={app.messages.render(first.finding.summary)} /></p>
    <span class="actions">
      {#each first.actions as action (action.name)}
        <button type="button" class="button" data-testid="advice-{action.name}" onclick={() => runAction(action, app)}>
          {labelOf(action)}
        </button>
      {/each}
      {#if first.actions.length === 0}
        <button
          type="button"
          class="button"
          data-testid="advice-details"
          onclick={() => showFindings(app, first.nodeId)}
        >
          {app.messages.findings.details}
        </button>
      {/if}
      {#if shown.length > 1}<small>{app.messages.moreMatters(shown.length - 1)}</small>{/if}
      <button
        type="button"
        class="icon-button"
        data-testid="advice-dismiss"
        aria-label={app.messages.app.dismiss}
        title={app.messages.app.dismiss}
        onclick={() => app.adviceBoard.putAway(connectionId, first)}
      >
        <Icon name="close" size={14} />
      </button>
    </span>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex: none;
    gap: var(--space-2);
    align-items: center;
    margin: 0 var(--space-4) var(--space-2);
    padding: 4px 4px 4px var(--space-3);
    border-radius: var(--radius);
    background: var(--warn-soft);
  }

  .urgent {
    background: var(--bad-soft);
  }

  div > :global(svg) {
    color: var(--warn);
  }

  .urgent > :global(svg) {
    color: var(--bad);
  }

  p {
    flex: 1;
    min-width: 0;
    font-size: var(--text-small);
    overflow-wrap: anywhere;
  }

  .actions {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 4px;
    align-items: center;
    justify-content: end;
    max-width: 60%;
  }

  .button {
    min-height: 26px;
    font-size: var(--text-small);
  }

  small {
    padding: 0 4px;
    font-size: var(--text-small);
  }
</style>
