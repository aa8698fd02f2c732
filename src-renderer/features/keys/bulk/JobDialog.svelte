<script lang="ts">
  import { untrack } from 'svelte'
  import type { BulkOrder } from '../../../../src-main/contract/bulk.ts'
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import { formatAddress, displayAddress } from '../../../../src-main/shared/address.ts'
  import type { MessageCode } from '../../../../src-main/contract/messages.ts'
  import { isCoded } from '../../../../src-main/shared/message.ts'
  import Dialog from '../../../ui/Dialog.svelte'
  import Failure from '../../../ui/Failure.svelte'
  import { takesAllKeys } from '../key-filter.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import type { KeyspaceAddress } from '../../connect/connections.svelte.ts'
  import { watchDestination } from '../keyspace-facts.svelte.ts'
  import DestinationLine from '../DestinationLine.svelte'
  import OtherDatabases from '../OtherDatabases.svelte'
  import CopyFields from './CopyFields.svelte'
  import ExpiryFields from './ExpiryFields.svelte'
  import ExportFields from './ExportFields.svelte'
  import ImportFields from './ImportFields.svelte'
  import JobPreview from './JobPreview.svelte'
  import TargetMemory from './TargetMemory.svelte'

  /** `source` is what was chosen when the dialog opened, or what a job ran on that is run again. */
  const { connection, source, proposed }: { connection: ConnectionInfo; source: KeyspaceAddress; proposed: BulkOrder } =
    $props()
  const app = getApp()
  const { bulk } = app
  const text = $derived(app.messages.bulk)
  const { kind } = $derived(proposed)

  /** Undefined while a field can't be read. */
  let chosen = $derived<BulkOrder | undefined>(proposed)
  let replaces = $derived('replaces' in proposed && proposed.replaces)
  let targetAddress = $state.raw(untrack(firstTarget))
  let typed = $state('')

  const target = $derived(
    kind === 'export'
      ? undefined
      : app.connections.list.find(({ connectionId }) => connectionId === targetAddress.connectionId),
  )
  const isGrave = $derived(kind === 'delete' || kind === 'expire' || replaces)
  const takesAll = $derived(proposed.kind !== 'import' && takesAllKeys(proposed.filter))
  const onlyReadsSource = $derived(kind === 'export' || kind === 'copy')
  const read = watchDestination(app, () => (onlyReadsSource ? source : undefined))
  const written = watchDestination(app, () => (kind === 'export' ? undefined : targetAddress))
  const isTargetShown = $derived(written.value !== undefined && written.failure === undefined)
  /** A connection without a name goes by the address that was typed, which may be a replica's or a sentinel's. */
  const sourceName = $derived.by(() => {
    const { isCluster, servers = [] } = (onlyReadsSource ? read : written).value ?? {}
    return connection.name === formatAddress(connection) && isCluster === false && servers[0] !== undefined
      ? displayAddress(servers[0])
      : connection.name
  })
  const asksName = $derived(
    target !== undefined && !target.readOnly && (target.environment === 'production' || (takesAll && isGrave)),
  )
  const isFileReady = $derived(
    bulk.preview?.isOver === true && bulk.preview.file !== undefined && bulk.preview.file.refusal === undefined,
  )
  const mayStart = $derived(
    chosen !== undefined &&
      (kind === 'export' || (target?.readOnly === false && isTargetShown)) &&
      (!asksName || typed === target?.name) &&
      (kind !== 'import' || isFileReady) &&
      !bulk.isStarting,
  )

  const isCommandList = $derived.by(() => {
    const refusal = bulk.preview?.file?.refusal
    return isCoded(refusal) && refusal.code === ('file.commandList' satisfies MessageCode)
  })

  function openInCommands() {
    app.keys.commandsAt(source).waitingFile = bulk.proposal?.file
    app.keys.page = 'commands'
    bulk.dismiss()
  }

  function firstTarget(): KeyspaceAddress {
    if (proposed.kind !== 'copy') return source
    const { db, group } = proposed.targetKeyspace ?? source.keyspace
    return { connectionId: proposed.targetId, keyspace: { db, group } }
  }

  async function start(event: SubmitEvent) {
    event.preventDefault()
    if (mayStart && chosen !== undefined && (await bulk.start('replaces' in chosen ? { ...chosen, replaces } : chosen)))
      app.keys.page = 'bulk'
  }
</script>

<Dialog
  title={text.titles[kind]}
  lead={text.leads[kind](sourceName)}
  testId="bulk-dialog"
  wide
  onclose={() => bulk.dismiss()}
>
  <form class="form-stack" onsubmit={start}>
    {#if onlyReadsSource}<DestinationLine destination={read} verb="reads" />{/if}
    <JobPreview order={proposed} />
    {#if onlyReadsSource && takesAll}<OtherDatabases address={source} words="notIncluded" />{/if}
    {#if proposed.kind === 'expire'}
      <ExpiryFields {proposed} onchange={(order) => (chosen = order)} />
    {:else if proposed.kind === 'copy'}
      <CopyFields {proposed} {source} bind:target={targetAddress} onchange={(order) => (chosen = order)} />
    {:else if proposed.kind === 'export'}
      <ExportFields {proposed} onchange={(order) => (chosen = order)} />
    {:else if proposed.kind === 'import'}
      <ImportFields {proposed} onchange={(order) => (chosen = order)} />
    {/if}
    {#if kind !== 'export'}<DestinationLine destination={written} verb="writes" />{/if}
    {#if isCommandList}
      <p data-testid="bulk-commands-note">{text.commandsRunAsWritten}</p>
    {:else if 'replaces' in proposed}
      <TargetMemory address={targetAddress} />
      <label class="check">
        <input type="checkbox" data-testid="bulk-replaces" bind:checked={replaces} /><span>
          <strong>{text.replaces}</strong><br />{text.replacesHint}
        </span>
      </label>
    {/if}
    {#if target?.readOnly}<p class="problem" data-testid="bulk-read-only">{text.isReadOnly(target.name)}</p>{/if}
    {#if asksName && target !== undefined && !isCommandList}
      <label class="field">
        <span>
          {target.environment === 'production' ? app.messages.guard.offType(target.name) : text.typeForAll(target.name)}
        </span>
        <input class="input" data-testid="bulk-name" bind:value={typed} autocomplete="off" spellcheck="false" />
      </label>
    {/if}
    {#if bulk.failure !== undefined}<Failure failure={bulk.failure} testId="bulk-failure" />{/if}
    <footer class="button-row">
      <button type="button" class="button" onclick={() => bulk.dismiss()}>{app.messages.app.cancel}</button>
      {#if isCommandList}
        <button type="button" class="button primary" data-testid="bulk-to-commands" onclick={openInCommands}>
          {text.openInCommands}
        </button>
      {:else}
        <button
          type="submit"
          class={['button primary', { danger: isGrave }]}
          data-testid="bulk-start"
          disabled={!mayStart}
        >
          {text.actions[kind]}
        </button>
      {/if}
    </footer>
  </form>
</Dialog>

<style>
  form {
    grid-template-columns: minmax(0, 1fr);
    min-width: 0;
  }
</style>
