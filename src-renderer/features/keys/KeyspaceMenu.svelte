<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { watchDatabases } from './keyspace-facts.svelte.ts'
  import DatabaseSelect from './DatabaseSelect.svelte'
  import GroupMenu from './GroupMenu.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const address = $derived(app.connections.addressOf(connection.connectionId))
  const { connectionId, keyspace } = $derived(address)
  const needsGroup = $derived(connection.sentinel !== undefined && keyspace.group === undefined)
  const topology = $derived(app.topologies.of(connectionId))
  /** Without INFO, a count takes a new socket and a round trip for each database, so it does not follow each new key. */
  const keyCount = $derived(
    topology?.barred?.includes('INFO') === true
      ? 0
      : topology?.nodes.reduce((sum, node) => sum + (node.keyCount ?? 0), 0),
  )
  let focusCount = $state(0)
  /** Each count asks all primaries, and clusters have several databases only from Valkey 9 on. */
  const mayHaveSeveral = $derived(
    connection.kind !== 'cluster' ||
      keyspace.db !== 0 ||
      topology?.nodes.some(
        ({ server, version = '', answers }) => answers === true && server !== 'redis' && !/^[0-8]\./.test(version),
      ) === true,
  )
  const databases = watchDatabases(
    app,
    () => (needsGroup || !mayHaveSeveral ? undefined : { connectionId, keyspace: { ...keyspace, db: 0 } }),
    () => [keyCount, focusCount, app.keys.results],
  )
  const hasChoice = $derived(
    connection.kind !== 'cluster' ||
      keyspace.db !== 0 ||
      (mayHaveSeveral && databases.value !== undefined && databases.value.count !== 1),
  )
</script>

<div class="menus">
  {#if connection.sentinel !== undefined}<GroupMenu {connection} />{/if}
  {#if hasChoice && !needsGroup}
    <DatabaseSelect
      db={keyspace.db}
      databases={databases.value}
      testId="keys-database"
      onfocus={() => focusCount++}
      onchoose={(db) => app.connections.choose({ connectionId, keyspace: { ...keyspace, db } })}
    />
  {/if}
</div>

<style>
  .menus {
    display: flex;
    flex: none;
    gap: var(--space-2);
  }

  .menus > :global(.input) {
    width: auto;
    max-width: 220px;
    min-height: 28px;
    padding-block: 0;
  }
</style>
