<script lang="ts">
  import Icon from '../../../ui/Icon.svelte'
  import { actionText } from '../../actions/action-words.ts'
  import { portsText } from '../../sandbox/faults/fault-words.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { ACTION_ICONS } from '../../actions/action-icons.ts'
  import { actionsOf } from '../../actions/action-menu.ts'
  import { runAction } from '../../actions/run-action.ts'
  import { whyNotText } from '../../actions/barred-actions.ts'

  /** Nodes of a sandbox that are selected together, and what can be done to them all. */
  const { ports }: { ports: readonly number[] } = $props()
  const app = getApp()
</script>

<div class="stack" data-testid="node-set">
  <strong class="mono">{portsText(ports, app.messages)}</strong>
  {#each actionsOf({ ports }, app)?.actions ?? [] as action (action.name)}
    <button
      type="button"
      class="button"
      data-testid="set-{action.name}"
      disabled={'whyNot' in action}
      onclick={() => runAction(action, app)}
    >
      <Icon name={ACTION_ICONS[action.name]} size={14} />{actionText(action, app.messages)}
    </button>
    {#if 'whyNot' in action}<small class="text-note">{whyNotText(action, app.messages)}</small>{/if}
  {/each}
</div>

<style>
  .stack {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
  }

  strong {
    margin-bottom: var(--space-2);
    font-size: var(--text-body);
  }

  .button {
    justify-content: flex-start;
    text-align: left;
    white-space: normal;
  }
</style>
