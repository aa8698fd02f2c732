<script lang="ts">
  import { untrack } from 'svelte'
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import EmptyState from '../../ui/EmptyState.svelte'
  import Failure from '../../ui/Failure.svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import LabSheet from '../lab/LabSheet.svelte'
  import ProxyForm from './ProxyForm.svelte'
  import ProxyReport from './ProxyReport.svelte'
  import RunningProxy from './RunningProxy.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const app = getApp()
  const desk = app.proxy
  const text = $derived(app.messages.proxy)
  const connectionId = $derived(connection.connectionId)
  const REFRESH_MS = 1000

  $effect(() => {
    const shownId = connectionId
    const refresh = (): void => void desk.refresh(shownId)
    const timer = setInterval(refresh, REFRESH_MS)
    untrack(refresh)
    return () => clearInterval(timer)
  })
</script>

{#if connection.kind !== 'cluster'}
  <EmptyState icon="exchange" title={text.heading} hint={text.needsCluster} />
{:else}
  <LabSheet
    heading={text.heading}
    lead={desk.state?.isRunning === true ? text.modes[desk.state.mode].hint : text.lead}
    isAnnounced={false}
  >
    {#snippet ask()}
      {#if desk.state?.isRunning === true}<RunningProxy proxy={desk.state} {connectionId} />{:else}<ProxyForm
          {connection}
        />{/if}
      {#if desk.failure}<Failure failure={desk.failure} testId="proxy-failure" />{/if}
    {/snippet}
    {#if desk.state === undefined}
      <EmptyState icon="exchange" title={text.noReport} hint={text.noReportHint} />
    {:else}
      <ProxyReport proxy={desk.state} {connectionId} />
    {/if}
  </LabSheet>
{/if}
