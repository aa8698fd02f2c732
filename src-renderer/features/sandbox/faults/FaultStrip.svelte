<script lang="ts">
  import type { SandboxInfo } from '../../../../src-main/contract/model.ts'
  import Icon from '../../../ui/Icon.svelte'
  import { standingText } from './fault-words.ts'
  import { healAll } from './fault-actions.ts'
  import { standingFaults } from './standing-faults.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { runAction, sceneIn } from '../../actions/run-action.ts'
  import { FAULT_ICONS } from './fault-icons.ts'

  /** The faults that last, and the button that ends them. */
  const { sandbox }: { sandbox: SandboxInfo } = $props()
  const app = getApp()
  const MAX_SHOWN = 5
  const faults = $derived(standingFaults(sandbox))
  const cure = $derived.by(() => {
    const scene = sceneIn(app)
    return scene && healAll(scene)
  })
</script>

{#if faults.length > 0}
  <div data-testid="fault-strip">
    <ul aria-label={app.messages.faults.label} aria-live="polite">
      {#each faults.slice(0, MAX_SHOWN) as fault, index (index)}
        <li class={['flex-row-tight', { cut: fault.kind === 'cut' }]}>
          <Icon name={FAULT_ICONS[fault.kind]} size={14} />{standingText(fault, app.messages)}
        </li>
      {/each}
      {#if faults.length > MAX_SHOWN}<li class="flex-row-tight">
          {app.messages.faults.more(faults.length - MAX_SHOWN)}
        </li>{/if}
    </ul>
    {#if cure !== undefined}<button
        type="button"
        class="button primary"
        data-testid="heal-all"
        onclick={() => runAction(cure, app)}
      >
        <Icon name="heal" size={14} />{app.messages.actions.names['heal-all']}
      </button>{/if}
  </div>
{/if}

<style>
  div {
    display: flex;
    flex: none;
    gap: var(--space-2);
    align-items: center;
    min-height: 34px;
    margin: 0 var(--space-4) var(--space-2);
    padding: 4px 4px 4px var(--space-3);
    border-radius: var(--radius);
    background: var(--warn-soft);
    font-size: var(--text-small);
  }

  ul {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    min-width: 0;
  }

  li :global(svg) {
    color: var(--warn);
  }

  .cut :global(svg) {
    color: var(--bad);
  }

  .button {
    min-height: 26px;
  }
</style>
