<script lang="ts">
  import type { BulkOrder } from '../../../src-main/contract/bulk.ts'
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import Dialog from '../../components/Dialog.svelte'
  import Failure from '../../components/Failure.svelte'
  import { getApp } from '../../state/app.svelte.ts'
  import CopyFields from './CopyFields.svelte'
  import ExpiryFields from './ExpiryFields.svelte'
  import ExportFields from './ExportFields.svelte'
  import JobPreview from './JobPreview.svelte'

  const { connection, proposed }: { connection: ConnectionInfo; proposed: BulkOrder } = $props()
  const app = getApp()
  const { bulk } = app
  const text = $derived(app.messages.bulk)
  const { kind } = $derived(proposed)

  /** Undefined while a field can't be read. */
  let chosen = $derived<BulkOrder | undefined>(proposed)
  let replaces = $derived('replaces' in proposed && proposed.replaces)
  let targetId = $derived(proposed.kind === 'copy' ? proposed.targetId : connection.connectionId)
  let typed = $state('')

  const target = $derived(kind === 'export' ? undefined : app.connections.list.find(({ connectionId }) => connectionId === targetId))
  const isGrave = $derived(kind === 'delete' || kind === 'expire' || replaces)
  const takesAll = $derived.by(() => {
    if (proposed.kind === 'import') return false
    const { pattern, type, expiry, slots: [first, last] = [0, 16383] } = proposed.filter
    return /^\**$/.test(pattern) && type === undefined && expiry === undefined && last - first === 16383
  })
  const asksName = $derived(target !== undefined && !target.readOnly && (target.environment === 'production' || (takesAll && isGrave)))
  const isFileReady = $derived(bulk.preview?.file !== undefined && bulk.preview.file.refusal === undefined)
  const mayStart = $derived(chosen !== undefined && (kind === 'export' || target?.readOnly === false) && (!asksName || typed === target?.name) && (kind !== 'import' || isFileReady) && !bulk.isStarting)

  async function start(event: SubmitEvent) {
    event.preventDefault()
    if (mayStart && chosen !== undefined && (await bulk.start('replaces' in chosen ? { ...chosen, replaces } : chosen))) app.keys.page = 'bulk'
  }
</script>

<Dialog title={text.titles[kind]} lead={text.leads[kind](connection.name)} testId="bulk-dialog" wide onclose={() => bulk.dismiss()}>
  <form class="form-stack" onsubmit={start}>
    <JobPreview order={proposed} />
    {#if proposed.kind === 'expire'}
      <ExpiryFields {proposed} onchange={(order) => (chosen = order)} />
    {:else if proposed.kind === 'copy'}
      <CopyFields {proposed} {connection} bind:targetId onchange={(order) => (chosen = order)} />
    {:else if proposed.kind === 'export'}
      <ExportFields {proposed} onchange={(order) => (chosen = order)} />
    {/if}
    {#if 'replaces' in proposed}
      <label class="check"><input type="checkbox" data-testid="bulk-replaces" bind:checked={replaces} /><span><strong>{text.replaces}</strong><br />{text.replacesHint}</span></label>
    {/if}
    {#if target?.readOnly}<p class="problem" data-testid="bulk-read-only">{text.isReadOnly(target.name)}</p>{/if}
    {#if asksName && target !== undefined}
      <label class="field">
        <span>{target.environment === 'production' ? app.messages.guard.offType(target.name) : text.typeForAll(target.name)}</span>
        <input class="input" data-testid="bulk-name" bind:value={typed} autocomplete="off" spellcheck="false" />
      </label>
    {/if}
    {#if bulk.failure !== undefined}<Failure failure={bulk.failure} testId="bulk-failure" />{/if}
    <footer>
      <button type="button" class="button" onclick={() => bulk.dismiss()}>{app.messages.app.cancel}</button>
      <button type="submit" class="button primary" class:grave={isGrave} data-testid="bulk-start" disabled={!mayStart}>{text.actions[kind]}</button>
    </footer>
  </form>
</Dialog>

<style>
  form {
    grid-template-columns: minmax(0, 1fr);
    min-width: 0;
  }

  footer {
    display: flex;
    justify-content: flex-end;
    gap: var(--space-2);
  }

  .grave,
  .grave:hover:not(:disabled) {
    border-color: var(--bad);
    background: var(--bad);
    color: var(--surface-raised);
  }
</style>
