<script lang="ts">
  import PageSwitch from '../../ui/PageSwitch.svelte'
  import { getApp } from '../../app/app-state.svelte.ts'
  import ExportPage from './ExportPage.svelte'
  import ReviewPage from './ReviewPage.svelte'

  const app = getApp()
  const deploy = app.deploy
  const PAGES = ['export', 'review'] as const
</script>

<PageSwitch
  label={app.messages.tabs.deploy}
  pages={PAGES}
  names={app.messages.deploy.pages}
  selected={deploy.page}
  testId="deploy-page"
  onselect={(page) => (deploy.page = page)}
>
  {#if deploy.page === 'export'}<ExportPage />{:else}<ReviewPage />{/if}
</PageSwitch>
