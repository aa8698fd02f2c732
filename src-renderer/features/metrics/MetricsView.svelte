<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import PageSwitch from '../../ui/PageSwitch.svelte'
  import { getLayout } from '../../app/layout.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { METRIC_PAGES, getMetrics } from './metrics.svelte.ts'
  import MonitorPage from './listening/MonitorPage.svelte'
  import PubSubPage from './listening/PubSubPage.svelte'
  import MemoryPage from '../keys/sizes/MemoryPage.svelte'
  import BigCommandsPage from './BigCommandsPage.svelte'
  import ChartsPage from './ChartsPage.svelte'
  import ClientsPage from './ClientsPage.svelte'
  import CommandsPage from './CommandsPage.svelte'
  import DifferencesPage from './DifferencesPage.svelte'
  import InfoPage from './InfoPage.svelte'
  import LatencyPage from './LatencyPage.svelte'
  import SlowLogPage from './SlowLogPage.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const metrics = getMetrics()
  const layout = getLayout()
  const i18n = getLanguage()

  // The charts and wide tables need the whole window.
  $effect(() => {
    layout.isSpread = true
    return () => (layout.isSpread = false)
  })
</script>

<PageSwitch
  label={i18n.messages.tabs.figures}
  pages={METRIC_PAGES}
  names={i18n.messages.figures.pages}
  selected={metrics.page}
  testId="figures-page"
  onselect={(page) => (metrics.page = page)}
>
  {#key connection.connectionId}
    {#if metrics.page === 'charts'}
      <ChartsPage {connection} />
    {:else if metrics.page === 'slow'}
      <SlowLogPage {connection} />
    {:else if metrics.page === 'latency'}
      <LatencyPage {connection} />
    {:else if metrics.page === 'clients'}
      <ClientsPage {connection} />
    {:else if metrics.page === 'commands'}
      <CommandsPage {connection} />
    {:else if metrics.page === 'big'}
      <BigCommandsPage {connection} />
    {:else if metrics.page === 'info'}
      <InfoPage {connection} />
    {:else if metrics.page === 'differences'}
      <DifferencesPage {connection} />
    {:else if metrics.page === 'memory'}
      <MemoryPage {connection} />
    {:else if metrics.page === 'pubsub'}
      <PubSubPage {connection} />
    {:else if metrics.page === 'monitor'}
      <MonitorPage {connection} />
    {/if}
  {/key}
</PageSwitch>
