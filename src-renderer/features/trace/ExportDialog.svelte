<script lang="ts">
  import CopyButton from '../../ui/CopyButton.svelte'
  import Dialog from '../../ui/Dialog.svelte'
  import Failure from '../../ui/Failure.svelte'
  import type { CallAnswers } from '../../../src-main/contract/contract.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { Notices } from '../../ui/notices-state.svelte.ts'

  const {
    connectionId,
    traceIds,
    onclose,
  }: { connectionId: string; traceIds: readonly number[]; onclose: () => void } = $props()
  const i18n = getLanguage()
  const bridge = getBridge()
  const text = $derived(i18n.messages.traceView)
  const FORMATS = ['json', 'mermaid', 'text'] as const
  const SHOWN_CHARS = 20_000
  const MIME = { json: 'application/json', mmd: 'text/vnd.mermaid', txt: 'text/plain' } as const

  let format = $state<(typeof FORMATS)[number]>('mermaid')
  let exported = $state.raw<CallAnswers['trace.export'] | undefined>(undefined)
  let failure = $state.raw<Parameters<Notices['fail']>[0] | undefined>(undefined)

  $effect(() => {
    const wanted = format
    void bridge.call('trace.export', { connectionId, format: wanted, traceIds: [...traceIds] }).then((result) => {
      if (wanted !== format) return
      failure = result.ok ? undefined : result
      exported = result.ok ? result.value : undefined
    })
  })

  function save() {
    if (exported === undefined) return
    const url = URL.createObjectURL(new Blob([exported.text], { type: MIME[exported.extension] }))
    const link = document.createElement('a')
    link.href = url
    link.download = `traces.${exported.extension}`
    link.click()
    URL.revokeObjectURL(url)
  }
</script>

<Dialog
  title={text.exportTitle}
  lead={text.exportLead(exported?.traceCount ?? traceIds.length)}
  testId="export-dialog"
  {onclose}
>
  <div class="segmented self-start" role="group" aria-label={text.format}>
    {#each FORMATS as each (each)}
      <button type="button" data-testid="export-{each}" aria-pressed={format === each} onclick={() => (format = each)}>
        {text.formats[each]}
      </button>
    {/each}
  </div>
  {#if failure}<Failure {failure} />{/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <pre tabindex="0" data-testid="export-preview">{exported?.text.slice(0, SHOWN_CHARS) ?? ''}</pre>
  {#if (exported?.text.length ?? 0) > SHOWN_CHARS}<p class="text-soft">{text.tooLong}</p>{/if}
  <footer>
    <CopyButton text={() => exported?.text ?? ''} label={i18n.messages.app.copy} showLabel />
    <button
      type="button"
      class="button primary"
      data-testid="export-save"
      disabled={exported === undefined}
      onclick={save}
    >
      {text.save}
    </button>
  </footer>
</Dialog>

<style>
  pre {
    height: 260px;
    margin: 0;
    padding: var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-sunken);
    font: var(--text-small) / 1.5 var(--mono);
    overflow: auto;
  }

  footer {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    justify-content: flex-end;
  }
</style>
