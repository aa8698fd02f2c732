<script lang="ts">
  import type { ProxyState } from '../../../src-main/contract/model.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import Icon from '../../ui/Icon.svelte'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import ShellCommand from '../topology/inspector/ShellCommand.svelte'

  const { proxy, connectionId }: { proxy: ProxyState; connectionId: string } = $props()
  const app = getApp()
  const text = $derived(app.messages.proxy)
  const address = $derived(`127.0.0.1:${proxy.port}`)

  function stop() {
    const run = (): void => void app.proxy.stop(connectionId)
    if (proxy.report.openConnections === 0) run()
    else
      app.layout.confirm({
        title: text.stop,
        lead: text.stopLead(proxy.report.openConnections),
        action: text.stop,
        run,
      })
  }
</script>

<div class="address">
  <span class="eyebrow">{text.connectTo(text.modes[proxy.mode].name)}</span>
  <span>
    <code data-testid="proxy-address">{address}</code><CopyButton text={() => address} label={app.messages.app.copy} />
  </span>
</div>
<ShellCommand
  caption={text.tryIt}
  command="slotscope cli {proxy.mode === 'recording' ? '-c ' : ''}{proxy.isTls ? '--tls ' : ''}-p {proxy.port}"
/>
{#if proxy.nodePorts.length > 0}
  <details>
    <summary>{text.nodePorts}</summary>
    <ul>
      {#each proxy.nodePorts as { node, port } (port)}<li><code>{port} → {displayAddress(node)}</code></li>{/each}
    </ul>
  </details>
{/if}
<div>
  <button type="button" class="button" data-testid="proxy-stop" disabled={app.proxy.isBusy} onclick={stop}>
    <Icon name="stop" size={14} />{text.stop}
  </button>
</div>

<style>
  .address {
    display: grid;
    gap: 2px;
  }

  .address span {
    display: flex;
    gap: var(--space-1);
    align-items: center;
  }

  .address code {
    color: var(--accent-strong);
    font-size: var(--text-title);
    font-weight: 600;
  }

  summary {
    color: var(--ink-soft);
    cursor: pointer;
  }

  li {
    padding-top: 2px;
    overflow-wrap: anywhere;
  }
</style>
