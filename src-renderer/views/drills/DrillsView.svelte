<script lang="ts">
  import PageSwitch from '../../components/PageSwitch.svelte'
  import { getApp } from '../../state/app.svelte.ts'
  import { DRILL_PAGES } from '../../state/drills.svelte.ts'
  import GossipView from '../gossip/GossipView.svelte'

  const app = getApp()
  const drills = app.drills
</script>

<PageSwitch label={app.messages.tabs.drills} pages={DRILL_PAGES} names={app.messages.drills.pages} selected={drills.page} testId="drills-page" onselect={(page) => (drills.page = page)}>
  {#if drills.page === 'gossip'}<GossipView />{/if}
</PageSwitch>
