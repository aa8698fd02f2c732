<script lang="ts">
  import type { ApplicationReport } from '../../../src-main/contract/model.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import CheckList from './CheckList.svelte'

  const { application, isRunning }: { application: ApplicationReport; isRunning: boolean } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.drills.drill.application)
  const { addresses, counts, libraries, checks } = $derived(application)
</script>

<section class="stack-1 wrap-anywhere" data-testid="drill-application-verdict">
  <strong>{[text.heading, ...libraries].join(' · ')}</strong>
  {#if application.isAwaited && isRunning && addresses.length > 0}
    <p class="flex-row flex-wrap" role="status">
      {text.awaited}<span class="mono">{addresses[0]}</span>
      <CopyButton text={() => addresses[0]!} label={i18n.messages.app.copy} />
    </p>
  {:else}
    <p class="text-soft">
      {text.counts(formatCount(counts.answered), formatCount(counts.writesAcknowledged), formatCount(counts.failed))}
    </p>
  {/if}
  <CheckList {checks} />
</section>
