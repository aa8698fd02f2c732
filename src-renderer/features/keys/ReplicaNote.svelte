<script lang="ts">
  import type { Destination, NodeLabel } from '../../../src-main/contract/model.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import type { KeyspaceAddress } from '../connect/connections.svelte.ts'
  import { watchDestination } from './keyspace-facts.svelte.ts'

  const { address }: { address: KeyspaceAddress } = $props()
  const app = getApp()
  const text = $derived(app.messages.keys.keyspace)
  const destination = watchDestination(app, () => address)
  const { servers = [], downPrimaries = [] } = $derived<Partial<Destination>>(destination.value ?? {})
  const replicas = $derived(servers.filter(({ role }) => role === 'replica'))
  const listOf = (nodes: readonly NodeLabel[]): string => nodes.map(displayAddress).join(', ')

  function choose(fromReplica: boolean) {
    app.connections.choose({ ...address, keyspace: { ...address.keyspace, fromReplica } })
  }
</script>

{#if address.keyspace.fromReplica === true}
  <p role="status" data-testid="keys-replica">
    {replicas.length > 0 || destination.value === undefined ? text.readingReplica(listOf(replicas)) : text.noReplica}
    <button type="button" class="button flex-fixed" data-testid="keys-read-primary" onclick={() => choose(false)}>
      {text.readPrimary}
    </button>
  </p>
{:else if downPrimaries.length > 0}
  <p role="status" data-testid="keys-replica">
    {text.primaryDown(listOf(downPrimaries))}
    <button type="button" class="button flex-fixed" data-testid="keys-read-replica" onclick={() => choose(true)}>
      {text.readReplica}
    </button>
  </p>
{/if}

<style>
  p {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
    padding: 6px var(--space-3);
    border-bottom: 1px solid var(--line);
    background: var(--warn-soft);
  }
</style>
