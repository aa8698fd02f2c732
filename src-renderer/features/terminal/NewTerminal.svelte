<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import Icon from '../../ui/Icon.svelte'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { groupByShard } from '../topology/shard-groups.ts'
  import { getApp } from '../../app/app-state.svelte.ts'

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const text = $derived(app.messages.terminalTools)
  const topology = $derived(app.topologies.of(connection.connectionId))
  const groups = $derived(topology === undefined ? [] : groupByShard(topology))

  const watched = $derived(topology?.sentinelGroups ?? [])
  const FOLLOW = 'follow '

  function open(event: Event & { currentTarget: HTMLSelectElement }) {
    const choice = event.currentTarget.value
    event.currentTarget.value = ''
    if (choice.startsWith(FOLLOW)) return app.openTerminal(connection, undefined, choice.slice(FOLLOW.length))
    const node = topology?.nodes.find(({ nodeId }) => nodeId === choice)
    app.openTerminal(connection, node === undefined ? undefined : { host: node.host, port: node.port })
  }
</script>

<button
  type="button"
  class="icon-button"
  aria-label={app.messages.terminal.add}
  title={app.messages.terminal.add}
  onclick={() => app.openTerminal(connection)}
>
  <Icon name="plus" size={14} />
</button>
<!-- A select works as a menu with every keyboard and screen reader. -->
<label class="on" title={text.on}>
  <span class="visually-hidden">{text.on}</span>
  <Icon name="chevron" size={12} />
  <select data-testid="terminal-on" value="" onchange={open}>
    <option value="" disabled hidden>{text.on}</option>
    {#if connection.kind !== 'sentinel'}<option value="cluster">
        {connection.kind === 'cluster' ? text.onCluster : displayAddress(connection)}
      </option>{/if}
    {#each watched as { name } (name)}<option value="{FOLLOW}{name}">
        {app.messages.sentinels.follow(name)}
      </option>{/each}
    {#each groups as { shard, primary, replicas } (shard?.letter ?? '?')}
      <optgroup label={shard?.letter ?? '?'}>
        {#each primary === undefined ? replicas : [primary, ...replicas] as node (node.nodeId)}
          <option value={node.nodeId}>{text.onNode(displayAddress(node), text.roles[node.role])}</option>
        {/each}
      </optgroup>
    {/each}
  </select>
</label>

<style>
  .on {
    position: relative;
    display: grid;
    flex: none;
    place-items: center;
    width: 22px;
    height: 28px;
    margin-left: -4px;
    border-radius: var(--radius);
    color: var(--ink-soft);
  }

  .on:hover,
  .on:focus-within {
    background: var(--surface-hover);
    color: var(--ink);
  }

  .on:focus-within {
    outline: 2px solid var(--focus);
  }

  select {
    position: absolute;
    inset: 0;
    width: 100%;
    opacity: 0;
    cursor: pointer;
  }
</style>
