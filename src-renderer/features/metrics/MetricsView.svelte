<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import PageSwitch from '../../ui/PageSwitch.svelte'
  import { getLayout } from '../../app/layout.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { METRIC_PAGES, getFigures } from './metrics.svelte.ts'
  import MonitorPage from './listening/MonitorPage.svelte'
  import PubSubPage from './listening/PubSubPage.svelte'
  import MemoryPage from '../keys/sizes/MemoryPage.svelte'
  import BigCommandsPage from './BigCommandsPage.svelte'
  import ChartsPage from './ChartsPage.svelte'
  import ClientsPage from './ClientsPage.svelte'
  import CommandsPage from './CommandsPage.svelte'
  import DifferencesPage from './DifferencesPage.svelte'
  import LatencyPage from './LatencyPage.svelte'
  import SlowLogPage from './SlowLogPage.svelte'

  const { connection }: { connection: ConnectionInfo } = $props()
  const figures = getFigures()
  const layout = getLayout()
  const i18n = getLanguage()

  // Eight charts and wide tables need the whole window.
  $effect(() => {
    layout.isSpread = true
    return () => (layout.isSpread = false)
  })
</script>

<PageSwitch
  label={i18n.messages.tabs.figures}
  pages={METRIC_PAGES}
  names={i18n.messages.figures.pages}
  selected={figures.page}
  testId="figures-page"
  onselect={(page) => (figures.page = page)}
>
  {#key connection.connectionId}
    {#if figures.page === 'charts'}
      <ChartsPage {connection} />
    {:else if figures.page === 'slow'}
      <SlowLogPage {connection} />
    {:else if figures.page === 'latency'}
      <LatencyPage {connection} />
    {:else if figures.page === 'clients'}
      <ClientsPage {connection} />
    {:else if figures.page === 'commands'}
      <CommandsPage {connection} />
    {:else if figures.page === 'big'}
      <BigCommandsPage {connection} />
    {:else if figures.page === 'differences'}
      <DifferencesPage {connection} />
    {:else if figures.page === 'memory'}
      <MemoryPage {connection} />
    {:else if figures.page === 'pubsub'}
      <PubSubPage {connection} />
    {:else if figures.page === 'monitor'}
      <MonitorPage {connection} />
    {/if}
  {/key}
</PageSwitch>
