<script lang="ts">
  import PageSwitch from '../../ui/PageSwitch.svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { DRILL_PAGES } from './drills.svelte.ts'
  import GossipView from '../gossip/GossipView.svelte'
  import DrillPage from './DrillPage.svelte'
  import ReshardingPage from './ReshardingPage.svelte'
  import StopwatchPage from './StopwatchPage.svelte'
  import WriteLossPage from './WriteLossPage.svelte'

  const app = getApp()
  const drills = app.drills
  const isOfRuns = $derived(drills.page !== 'gossip')

  // Runs have sandboxes of their own. The panels would show another cluster, or come and go with each run.
  $effect(() => {
    app.layout.isSpread = isOfRuns
    return () => (app.layout.isSpread = false)
  })
</script>

<PageSwitch
  label={app.messages.tabs.drills}
  pages={DRILL_PAGES}
  names={app.messages.drills.pages}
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
