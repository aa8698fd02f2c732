<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import PageSwitch from '../../ui/PageSwitch.svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { keyspaceId } from '../connect/connections.svelte.ts'
  import { keepTerminalOfKeys } from '../terminal/terminal-of-keys.svelte.ts'
  import { KEY_PAGES } from './keys.svelte.ts'
  import BulkDialogs from './bulk/BulkDialogs.svelte'
  import BulkPage from './bulk/BulkPage.svelte'
  import CommandsPage from './commands/CommandsPage.svelte'
  import ComparePage from './compare/ComparePage.svelte'
  import RdbPage from './sizes/RdbPage.svelte'
  import SizesPage from './sizes/SizesPage.svelte'
  import BrowsePage from './BrowsePage.svelte'
  import KeyspaceMenu from './KeyspaceMenu.svelte'
  import KeyspaceScope from './KeyspaceScope.svelte'
  import ReplicaNote from './ReplicaNote.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const keys = app.keys
  const address = $derived(app.connections.addressOf(connection.connectionId))
  const shownId = $derived(keyspaceId(address))
  const text = $derived(app.messages.keys.keyspace)
  const needsGroup = $derived(connection.sentinel !== undefined && address.keyspace.group === undefined)
  const groups = $derived(app.topologies.of(connection.connectionId)?.sentinelGroups ?? [])
  const shown = $derived(address.keyspace.fromReplica === true ? { ...connection, readOnly: true } : connection)

  // A list with a value beside it needs the whole window.
  $effect(() => {
    app.layout.isSpread = true
    return () => (app.layout.isSpread = false)
  })

  keepTerminalOfKeys(app)
</script>

<PageSwitch
  label={app.messages.tabs.keys}
  pages={KEY_PAGES}
  names={app.messages.keys.pages}
  selected={keys.page}
  testId="keys-page"
  onselect={(page) => (keys.page = page)}
>
  {#snippet start()}
    {#key connection.connectionId}<KeyspaceMenu {connection} />{/key}
  {/snippet}
  {#snippet note()}
    {#key shownId}{#if !needsGroup}<ReplicaNote {address} />{/if}{/key}
  {/snippet}
  {#key shownId}
    <KeyspaceScope {address}>
      {#if needsGroup}
        <EmptyState
          icon="key"
          title={groups.length === 0 ? text.noGroups : text.chooseGroup}
          hint={groups.length === 0 ? '' : text.chooseGroupHint}
        />
      {:else if keys.page === 'sizes' && app.rdbFiles.isShown}
        <RdbPage />
      {:else if keys.page === 'sizes'}
        <SizesPage connection={shown} />
      {:else if keys.page === 'commands'}
        <CommandsPage connection={shown} />
      {:else if keys.page === 'bulk'}
        <BulkPage connection={shown} />
      {:else if keys.page === 'compare'}
        <ComparePage {connection} />
      {:else}
        <BrowsePage connection={shown} />
      {/if}
    </KeyspaceScope>
  {/key}
</PageSwitch>
<BulkDialogs {connection} />
