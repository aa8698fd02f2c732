<script lang="ts">
  import PageSwitch from '../../ui/PageSwitch.svelte'
  import { getLayout } from '../../app/layout.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { DRILL_PAGES, getDrills } from './drills.svelte.ts'
  import GossipView from '../gossip/GossipView.svelte'
  import DrillPage from './DrillPage.svelte'
  import ReshardingPage from './ReshardingPage.svelte'
  import StopwatchPage from './StopwatchPage.svelte'
  import WriteLossPage from './WriteLossPage.svelte'

  const drills = getDrills()
  const layout = getLayout()
  const i18n = getLanguage()
  const isOfRuns = $derived(drills.page !== 'gossip')

  // Runs have sandboxes of their own. The panels would show another cluster, or come and go with each run.
  $effect(() => {
    layout.isSpread = isOfRuns
    return () => (layout.isSpread = false)
  })
</script>

<PageSwitch
  label={i18n.messages.tabs.drills}
  pages={DRILL_PAGES}
  names={i18n.messages.drills.pages}
  selected={drills.page}
  testId="drills-page"
  onselect={(page) => drills.turnTo(page)}
>
  {#if drills.page === 'drills'}
    <DrillPage />
  {:else if drills.page === 'stopwatch'}
    <StopwatchPage />
  {:else if drills.page === 'write-loss'}
    <WriteLossPage />
  {:else if drills.page === 'resharding'}
    <ReshardingPage />
  {:else}
    <GossipView />
  {/if}
</PageSwitch>
