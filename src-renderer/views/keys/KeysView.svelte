<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import PageSwitch from '../../components/PageSwitch.svelte'
  import { getApp } from '../../state/app.svelte.ts'
  import { keyspaceId } from '../../state/connections.svelte.ts'
  import { KEY_PAGES } from '../../state/keys.svelte.ts'
  import BulkDialogs from '../bulk/BulkDialogs.svelte'
  import BulkPage from '../bulk/BulkPage.svelte'
  import SizesPage from '../sizes/SizesPage.svelte'
  import BrowsePage from './BrowsePage.svelte'
  import KeyspaceScope from './KeyspaceScope.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const keys = app.keys
  const address = $derived(app.connections.addressOf(connection.connectionId))
  const shownId = $derived(keyspaceId(address))

  // A list with a value beside it needs the whole window.
  $effect(() => {
    app.layout.isSpread = true
    return () => (app.layout.isSpread = false)
  })
</script>

<PageSwitch label={app.messages.tabs.keys} pages={KEY_PAGES} names={app.messages.keys.pages} selected={keys.page} testId="keys-page" onselect={(page) => (keys.page = page)}>
  {#key shownId}
    <KeyspaceScope {address}>
      {#if keys.page === 'sizes'}
        <SizesPage {connection} />
      {:else if keys.page === 'bulk'}
        <BulkPage {connection} />
      {:else}
        <BrowsePage {connection} />
      {/if}
    </KeyspaceScope>
  {/key}
</PageSwitch>
<BulkDialogs {connection} />
