<script lang="ts">
  import { untrack } from 'svelte'
  import CopyButton from '../../ui/CopyButton.svelte'
  import Dialog from '../../ui/Dialog.svelte'
  import Failure from '../../ui/Failure.svelte'
  import FileButton from '../../ui/FileButton.svelte'
  import type { Result } from '../../../src-main/contract/errors.ts'
  import { saveTextFile } from '../../ui/save-text-file.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getConnections } from './connections.svelte.ts'
  import { Importer, type ImportInput } from './importer.svelte.ts'
  import ImportPreview from './ImportPreview.svelte'

  const { dropped, onclose }: { dropped: readonly ImportInput[]; onclose: () => void } = $props()
  const i18n = getLanguage()
  const bridge = getBridge()
  const connections = getConnections()
  const text = $derived(i18n.messages.saved)
  const importing = $derived(i18n.messages.importing)
  const importer = new Importer(bridge, () => importing)
  const { preview, outcome } = $derived(importer)
  let exported = $state.raw<{ text: string; count: number }>({ text: '', count: 0 })
  let pasted = $state('')
  let failure = $state.raw<Extract<Result<unknown>, { ok: false }> | undefined>(undefined)

  $effect(() => untrack(() => void Promise.all([read(), importer.take(dropped)])))

  async function read() {
    const result = await bridge.call('profile.export', {})
    if (result.ok) exported = result.value
    else failure = result
  }

  async function save() {
    if (await importer.save()) pasted = ''
    await Promise.all([read(), connections.refresh()])
  }

  function bringIntoSight(element: HTMLElement) {
    element.scrollIntoView({ block: 'nearest' })
  }
</script>

<Dialog
  title={preview ? importing.title : text.exchange}
  lead={preview ? importing.from(i18n.messages.render(preview.source)) : text.exchangeLead}
  testId="exchange-dialog"
  wide
  {onclose}
>
  {#if preview}
    <ImportPreview {importer} {preview} onsave={() => void save()} />
  {:else}
    <div class="form-stack">
      <h3 class="text-body">{exported.count === 0 ? text.nothing : text.exportHeading(exported.count)}</h3>
      {#if exported.count > 0}
        <textarea
          class="input mono"
          readonly
          rows="8"
          aria-label={text.exportHeading(exported.count)}
          data-testid="export-text"
          value={exported.text}></textarea>
        <div class="actions">
          <button type="button" class="button" onclick={() => saveTextFile('connections.slotscope', exported.text)}>
            {text.saveFile}
          </button>
          <CopyButton text={() => exported.text} label={i18n.messages.app.copy} showLabel />
        </div>
      {/if}
      <h3 class="text-body">{text.importHeading}</h3>
      <p class="text-note">{importing.lead}</p>
      <textarea
        class="input mono"
        rows="5"
        aria-label={importing.hint}
        placeholder={importing.hint}
        data-testid="import-text"
        bind:value={pasted}
        spellcheck="false"></textarea>
      <div class="actions">
        <button
          type="button"
          class="button primary"
          data-testid="import-look"
          disabled={pasted.trim() === '' || importer.isBusy}
          onclick={() => void importer.take([pasted])}
        >
          {importing.preview}
        </button>
        <FileButton
          label={text.chooseFile}
          testId="import-file"
          kind="files"
          onchoose={(files) => void importer.take(files)}
        />
        {#if importer.failure && importer.waiting.length > 0}
          <button type="button" class="button" onclick={() => void importer.next()}>{importing.nextFile}</button>
        {/if}
      </div>
      {#if failure}<Failure {failure} />{/if}
      {#if importer.failure}<div {@attach bringIntoSight}>
          <Failure failure={importer.failure} testId="import-error" />
        </div>{/if}
      {#if outcome}<p role="status" data-testid="import-outcome" tabindex="-1" {@attach (line) => line.focus()}>
          {importing.imported(outcome.count, outcome.skippedCount)}
        </p>{/if}
    </div>
  {/if}
</Dialog>

<style>
  textarea {
    resize: vertical;
    white-space: pre;
  }

  [role='status'] {
    outline: none;
  }

  .actions {
    display: flex;
    gap: var(--space-2);
  }
</style>
