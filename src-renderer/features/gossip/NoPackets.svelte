<script lang="ts">
  import type { BusAccess } from '../../../src-main/contract/gossip.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import Failure from '../../ui/Failure.svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { startSandbox } from '../sandbox/sandbox-actions.ts'

  const { why }: { why: Exclude<BusAccess, 'built-in'> | 'no-connection' } = $props()
  const app = getApp()
  const text = $derived(app.messages.gossip.sandbox)
</script>

<EmptyState icon="topology" title={text.noPackets} hint={text.why[why]}>
  <div data-testid="gossip-no-packets" data-why={why}>
    <button
      type="button"
      class="button primary"
      data-testid="gossip-open-simulator"
      onclick={() => app.gossip.show('simulator')}
    >
      {text.openSimulator}
    </button>
    <button
      type="button"
      class="button"
      data-testid="gossip-start-sandbox"
      disabled={app.sandboxes.starting}
      onclick={() => startSandbox(app)}
    >
      {text.start}
    </button>
  </div>
  {#if why === 'no-connection' && app.sandboxes.failure !== undefined}<Failure failure={app.sandboxes.failure} />{/if}
</EmptyState>

<style>
  div {
    display: flex;
    gap: var(--space-2);
    margin-top: var(--space-2);
  }
</style>
