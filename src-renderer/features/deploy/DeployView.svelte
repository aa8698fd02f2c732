<script lang="ts">
  import PageSwitch from '../../ui/PageSwitch.svelte'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import ExportPage from './ExportPage.svelte'
  import ReviewPage from './ReviewPage.svelte'
  import { getDeploy } from './deploy.svelte.ts'

  const deploy = getDeploy()
  const i18n = getLanguage()
  const PAGES = ['export', 'review'] as const
</script>

<PageSwitch
  label={i18n.messages.tabs.deploy}
  pages={PAGES}
  names={i18n.messages.deploy.pages}
  selected={deploy.page}
  testId="deploy-page"
  onselect={(page) => (deploy.page = page)}
>
  {#if deploy.page === 'export'}<ExportPage />{:else}<ReviewPage />{/if}
</PageSwitch>
