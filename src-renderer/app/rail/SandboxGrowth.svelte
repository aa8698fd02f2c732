<script lang="ts">
  import type { SandboxInfo } from '../../../src-main/contract/model.ts'
  import Icon from '../../ui/Icon.svelte'
  import { getApp } from '../app-state.svelte.ts'
  import { actOnSandboxNode, growSandbox } from '../../features/sandbox/sandbox-actions.ts'

  const { sandbox }: { sandbox: SandboxInfo } = $props()
  const app = getApp()
  const text = $derived(app.messages.growth)
  const isGrowing = $derived(app.sandboxes.growing === sandbox.sandboxId)
  const idle = $derived(sandbox.nodes.filter(({ membership }) => membership !== 'member'))
  const waiting = $derived(idle.filter(({ membership }) => membership === 'waiting'))
  let removing = $state(false)

  async function removeIdle() {
    removing = true
    for (const { port } of idle) await actOnSandboxNode(app, sandbox.sandboxId, port, 'remove')
    removing = false
  }
</script>

<li>
  <button
    type="button"
    class="button self-start"
    data-testid="add-shard"
    disabled={isGrowing || removing || app.connections.selected?.readOnly === true}
    title={text.addShardHint}
    onclick={() => void growSandbox(app, sandbox.sandboxId)}
  >
    <Icon name="plus" size={14} />{isGrowing ? text.starting : text.addShard}
  </button>
  {#if idle.length > 0 && !isGrowing}
    <p data-testid="idle-nodes">
      <span>{waiting.length === idle.length ? text.waiting(idle.length) : text.idle(idle.length)}</span>
      <button
        type="button"
        class="icon-button"
        disabled={removing}
        aria-label={text.remove(idle.length)}
        title={text.remove(idle.length)}
        onclick={() => void removeIdle()}
      >
        <Icon name="trash" size={14} />
      </button>
    </p>
  {/if}
</li>

<style>
  li {
    display: grid;
    gap: var(--space-1);
    padding: var(--space-1) var(--space-2) var(--space-2) 34px;
  }

  p {
    display: flex;
    align-items: center;
    justify-content: space-between;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
