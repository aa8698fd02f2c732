<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import GroupSelect from './GroupSelect.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const { connections } = getApp()
  const { connectionId, keyspace } = $derived(connections.addressOf(connection.connectionId))
</script>

<GroupSelect
  {connectionId}
  group={keyspace.group}
  testId="keys-group"
  onchoose={(group) => connections.choose({ connectionId, keyspace: { db: keyspace.db, group } })}
/>
