<script lang="ts">
  import type { SandboxInfo } from '../../../src-main/contract/model.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getGossip, type SandboxFault } from './gossip.svelte.ts'

  const { sandbox }: { sandbox: SandboxInfo } = $props()
  const i18n = getLanguage()
  const gossip = getGossip()
  const text = $derived(i18n.messages.gossip.sandbox)
  let chosenPort = $state<number>()
  let isBusy = $state(false)
  const node = $derived(sandbox.nodes.find(({ port }) => port === chosenPort) ?? sandbox.nodes[0])
  const isDown = $derived(node?.status === 'stopped' || node?.status === 'crashed')
  const isCut = $derived(
    sandbox.faults.links.filter(({ from, isCut }) => from === node?.port && isCut).length >= sandbox.nodes.length - 1,
  )

  async function disturb(kind: 'kill' | 'restart' | 'cut' | 'heal') {
    if (node === undefined || isBusy) return
    isBusy = true
    await gossip.disturb(sandbox.sandboxId, { kind, ports: [node.port] } as SandboxFault)
    isBusy = false
  }
</script>

<div class="flex-row-tight" role="group" aria-label={text.makeNews}>
  <span>{text.makeNews}</span>
  <select
    class="input"
    aria-label={text.node}
    data-testid="gossip-node"
    bind:value={() => node?.port, (port) => (chosenPort = port)}
  >
    {#each sandbox.nodes as { port, role } (port)}<option value={port}>
        {text.nodeName(port, role === 'primary')}
      </option>{/each}
  </select>
  <button
    type="button"
    class="button"
    data-testid="gossip-{isDown ? 'restart' : 'kill'}"
    onclick={() => disturb(isDown ? 'restart' : 'kill')}
  >
    {isDown ? text.restart : text.kill}
  </button>
  <button
    type="button"
    class="button"
    data-testid="gossip-{isCut ? 'heal' : 'cut'}"
    onclick={() => disturb(isCut ? 'heal' : 'cut')}
  >
    {isCut ? text.heal : text.cut}
  </button>
</div>

<style>
  span {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  select {
    width: auto;
    min-height: 30px;
    padding-block: 0;
  }
</style>
