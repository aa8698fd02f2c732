<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import ReadingPage from '../../ui/ReadingPage.svelte'
  import LiveFindings from './LiveFindings.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const text = $derived(app.messages.health)
</script>

{#if app.showsPresent}
  <ReadingPage title={text.title(connection.name)} lead={text.lead} testId="health-view">
    <LiveFindings {connection} />
  </ReadingPage>
{:else if connection.status === 'open'}
  <EmptyState icon="clock" title={text.showsPast}>
    <button type="button" class="button" onclick={() => app.timeLine.goLive()}>{text.goLive}</button>
  </EmptyState>
{:else}
  <EmptyState icon="plug" title={text.notConnected} />
{/if}
