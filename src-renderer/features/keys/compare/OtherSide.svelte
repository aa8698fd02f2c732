<script lang="ts">
  import { getApp } from '../../../app/app-state.svelte.ts'
  import type { KeyspaceAddress } from '../../connect/connections.svelte.ts'
  import DatabaseSelect from '../DatabaseSelect.svelte'
  import GroupSelect from '../GroupSelect.svelte'
  import { watchDatabases } from '../keyspace-facts.svelte.ts'

  const { other }: { other: KeyspaceAddress } = $props()
  const app = getApp()
  const { comparing } = app
  const { connectionId, keyspace } = $derived(other)
  const hasGroups = $derived(app.connections.list.some((each) => each.connectionId === connectionId && each.sentinel))
  const databases = watchDatabases(app, () => ({ connectionId, keyspace: { ...keyspace, db: 0 } }))

  function choose(change: Partial<KeyspaceAddress['keyspace']>) {
    comparing.other = { connectionId, keyspace: { ...keyspace, ...change } }
  }
</script>

{#if hasGroups}
  <GroupSelect {connectionId} group={keyspace.group} testId="compare-group" onchoose={(group) => choose({ group })} />
{/if}
{#if !comparing.allDatabases}
  <DatabaseSelect
    db={keyspace.db}
    databases={databases.value}
    testId="compare-database"
    onchoose={(db) => choose({ db })}
  />
{/if}
