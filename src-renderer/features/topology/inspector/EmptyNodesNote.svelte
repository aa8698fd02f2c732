<script lang="ts">
  import type { SandboxInfo } from '../../../../src-main/contract/model.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { openTrial } from '../../learn/trial-start.ts'

  /** Says where the nodes are that the picture can't show yet. */
  const { sandbox }: { sandbox: SandboxInfo } = $props()
  const app = getApp()
  const text = $derived(app.messages.lessons)
  const ports = $derived(sandbox.nodes.map(({ port }) => port))
</script>

<div data-testid="empty-nodes">
  <p>{text.emptyNodes(ports.length, `${ports[0]}–${ports.at(-1)}`)}</p>
  <button type="button" class="button" onclick={() => void openTrial('byHand', app)}>{text.names.byHand.title}</button>
</div>

<style>
  div {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-3);
    border-radius: var(--radius);
    background: var(--accent-soft);
  }
</style>
