<script lang="ts">
  import { untrack } from 'svelte'
  import { readTextFile } from '../../ui/read-text-file.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import Dialog from '../../ui/Dialog.svelte'
  import Failure from '../../ui/Failure.svelte'
  import type { Result } from '../../../src-main/contract/errors.ts'
  import { saveTextFile } from '../../ui/save-text-file.ts'
  import { getBridge } from '../../bridge.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getConnections } from './connections.svelte.ts'

  const { dropped, onclose }: { dropped: readonly string[]; onclose: () => void } = $props()
  const i18n = getLanguage()
  const bridge = getBridge()
  const connections = getConnections()
  const text = $derived(i18n.messages.saved)
  let exported = $state.raw<{ text: string; count: number }>({ text: '', count: 0 })
  let pasted = $state('')
  let failure = $state.raw<Extract<Result<unknown>, { ok: false }> | undefined>(undefined)
  let outcome = $state.raw<{ count: number; skippedCount: number } | undefined>(undefined)

  $effect(() => {
    const texts = untrack(() => dropped)
    void (texts.length === 0 ? read() : take(texts))
  })

  async function read() {
    const result = await bridge.call('profile.export', {})
    if (result.ok) exported = result.value
    else failure = result
  }

  /** Imports one text after the other, up to the first that holds no connections. */
  async function take(contents: readonly string[]) {
    failure = outcome = undefined
    const total = { count: 0, skippedCount: 0 }
    for (const text of contents) {
      const result = await bridge.call('profile.import', { text })
      if (!result.ok) {
        failure = result
        break
      }
      total.count += result.value.count
      total.skippedCount += result.value.skippedCount
      outcome = { ...total }
    }
    if (failure === undefined) pasted = ''
    await Promise.all([read(), connections.refresh()])
  }

  async function choose(event: Event & { currentTarget: HTMLInputElement }) {
    await take(await Promise.all([...(event.currentTarget.files ?? [])].map(readTextFile)))
  }
</script>

<Dialog title={text.exchange} lead={text.exchangeLead} testId="exchange-dialog" wide {onclose}>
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
    <textarea
      class="input mono"
      rows="5"
      aria-label={text.importHint}
      placeholder={text.importHint}
      data-testid="import-text"
      bind:value={pasted}
      spellcheck="false"></textarea>
    <div class="actions">
      <button
        type="button"
        class="button primary"
        data-testid="import-now"
        disabled={pasted.trim() === ''}
        onclick={() => void take([pasted])}
      >
        {text.importNow}
      </button>
      <label class="button">
        <input
          class="visually-hidden"
          type="file"
          multiple
          accept=".slotscope,.json,application/json"
          onchange={choose}
        />{text.chooseFile}
      </label>
    </div>
    {#if failure}<Failure {failure} />{/if}
    {#if outcome}<p role="status" data-testid="import-outcome">
        {text.imported(outcome.count, outcome.skippedCount)}
      </p>{/if}
  </div>
</Dialog>

<style>
  textarea {
    resize: vertical;
    white-space: pre;
  }

  .actions {
    display: flex;
    gap: var(--space-2);
  }
</style>
