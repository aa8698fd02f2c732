<script lang="ts">
  import type { BulkOrder } from '../../../../src-main/contract/bulk.ts'
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { type KeyspaceAddress, keyspaceId } from '../../connect/connections.svelte.ts'
  import { watchDatabases } from '../keyspace-facts.svelte.ts'
  import DatabaseSelect from '../DatabaseSelect.svelte'
  import GroupSelect from '../GroupSelect.svelte'

  interface Props {
    proposed: Extract<BulkOrder, { kind: 'copy' }>
    source: KeyspaceAddress
    target: KeyspaceAddress
    onchange: (order: BulkOrder | undefined) => void
  }
  // eslint-disable-next-line prefer-const -- a bound prop needs `let`
  let { proposed, source, target = $bindable(), onchange }: Props = $props()
  const app = getApp()
  const text = $derived(app.messages.bulk)

  let oldPrefix = $derived(proposed.oldPrefix)
  let newPrefix = $derived(proposed.newPrefix)
  const { connectionId: targetId, keyspace } = $derived(target)
  const hasGroups = $derived(
    app.connections.list.some(({ connectionId, sentinel }) => connectionId === targetId && sentinel !== undefined),
  )
  const databases = watchDatabases(app, () => ({ ...target, keyspace: { ...keyspace, db: 0 } }))
  const isOntoItself = $derived(keyspaceId(target) === keyspaceId(source) && oldPrefix === newPrefix)
  /** Names in quotes have escapes, which the page doesn't read. */
  const example = $derived(
    /^["']/.test(oldPrefix) || /^["']/.test(newPrefix)
      ? undefined
      : app.bulk.preview?.names.find((name) => !name.startsWith('"') && name.startsWith(oldPrefix)),
  )

  $effect(() => {
    onchange(isOntoItself ? undefined : { ...proposed, targetId, targetKeyspace: keyspace, oldPrefix, newPrefix })
  })

  function chooseConnection(connectionId: string) {
    const { db, group } = (connectionId === source.connectionId ? source : app.connections.addressOf(connectionId))
      .keyspace
    target = { connectionId, keyspace: { db, group } }
  }

  function nameOf({ connectionId, name, readOnly }: ConnectionInfo): string {
    if (readOnly) return text.targetReadOnly(name)
    return connectionId === source.connectionId ? text.targetHere(name) : name
  }
</script>

<div class="row">
  <label class="field">
    <span>{text.target}</span>
    <select
      class="input"
      data-testid="bulk-target"
      value={targetId}
      onchange={({ currentTarget }) => chooseConnection(currentTarget.value)}
    >
      {#each app.connections.list as each (each.connectionId)}<option value={each.connectionId}>
          {nameOf(each)}
        </option>{/each}
    </select>
  </label>
  {#if hasGroups}
    <label class="field">
      <span>{app.messages.keys.keyspace.group}</span>
      <GroupSelect
        connectionId={targetId}
        group={keyspace.group}
        testId="bulk-target-group"
        onchoose={(group) => (target = { ...target, keyspace: { ...keyspace, group } })}
      />
    </label>
  {/if}
  {#if databases.value?.count !== 1 || keyspace.db !== 0}
    <label class="field">
      <span>{app.messages.keys.keyspace.target}</span>
      <DatabaseSelect
        db={keyspace.db}
        databases={databases.value}
        testId="bulk-target-database"
        onchoose={(db) => (target = { ...target, keyspace: { ...keyspace, db } })}
      />
    </label>
  {/if}
</div>
<div class="row">
  <label class="field">
    <span>{text.oldPrefix}</span><input
      class="input"
      data-testid="bulk-old-prefix"
      maxlength="4096"
      autocomplete="off"
      spellcheck="false"
      bind:value={oldPrefix}
    />
  </label>
  <label class="field">
    <span>{text.newPrefix}</span><input
      class="input"
      data-testid="bulk-new-prefix"
      maxlength="4096"
      autocomplete="off"
      spellcheck="false"
      bind:value={newPrefix}
    />
  </label>
</div>
<p class="truncate" data-testid="bulk-example">
  {#if isOntoItself}
    {text.ontoItself}
  {:else if example !== undefined}
    <code><bdi>{example}</bdi> → <bdi>{newPrefix}{example.slice(oldPrefix.length)}</bdi></code>
  {/if}
</p>

<style>
  .row {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: var(--space-3);
  }

  input {
    font-family: var(--mono);
  }

  p {
    min-height: 1.5em;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
