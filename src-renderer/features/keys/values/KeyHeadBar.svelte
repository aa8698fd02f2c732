<script lang="ts">
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import CopyButton from '../../../ui/CopyButton.svelte'
  import Icon from '../../../ui/Icon.svelte'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import Term from '../../../ui/Term.svelte'
  import { formatTimeLeft } from './member-form.ts'
  import { formatBytes, formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { keyspaceId } from '../../connect/connections.svelte.ts'
  import { getKeys, type KeyDialog } from '../keys.svelte.ts'
  import type { OpenKey } from './open-key.svelte.ts'
  import EditDialog from './EditDialog.svelte'
  import ExpiryDialog from './ExpiryDialog.svelte'
  import NewNameDialog from './NewNameDialog.svelte'
  import { getValues } from './values.svelte.ts'

  const { open, connection }: { open: OpenKey; connection: ConnectionInfo } = $props()
  const i18n = getLanguage()
  const keys = getKeys()
  const values = getValues()
  const words = $derived(i18n.messages.values)
  const name = $derived(open.address.key)
  const head = $derived(open.head.value)
  const isThere = $derived(head !== undefined && head.type !== 'none')
  const isLocked = $derived(connection.readOnly || !isThere || open.isBusy)
  const MAX_SHOWN_CHARS = 500
  const shownName = $derived(name.length > MAX_SHOWN_CHARS ? `${name.slice(0, MAX_SHOWN_CHARS)}…` : name)
  let asked = $state<KeyDialog | 'delete'>()
  let leftMs = $state(0)
  const close = () => (asked = undefined)

  $effect(() => {
    if (head?.ttlMs === undefined || head.ttlMs < 0) return
    const endMs = open.readAtMs + head.ttlMs
    leftMs = head.ttlMs
    const timer = setInterval(() => {
      leftMs = endMs - performance.now()
      if (leftMs > 0) return
      clearInterval(timer)
      void open.refresh()
    }, 1000)
    return () => clearInterval(timer)
  })

  $effect(() => {
    const { wanted } = keys
    // A key that had gone may be back, and is being read again.
    if (wanted === undefined || !isThere || open.isBusy) return
    keys.wanted = undefined
    if (wanted.name === name && wanted.shownId === keyspaceId(open.address) && !isLocked) asked = wanted.what
  })
</script>

<div class="head">
  <div class="value-bar">
    <h2 class="rest mono" title={shownName} data-testid="value-name"><bdi>{shownName}</bdi></h2>
    <span class="tools">
      <CopyButton text={() => name} label={words.copyName} />
      <button
        type="button"
        class="icon-button"
        aria-label={i18n.messages.keys.row.asCommands}
        title={i18n.messages.keys.row.asCommands}
        disabled={!isThere}
        data-testid="value-as-commands"
        onclick={() => values.copyAsCommands(open.address)}
      >
        <Icon name="terminal" size={14} />
      </button>
      <button
        type="button"
        class="icon-button"
        aria-label={words.refresh}
        title={words.refresh}
        data-testid="value-refresh"
        onclick={() => open.refresh()}
      >
        <Icon name="restart" size={14} />
      </button>
      {#each [['expiry', 'clock', words.setExpiry], ['duplicate', 'duplicate', words.duplicate], ['rename', 'edit', words.rename], ['delete', 'trash', words.deleteKey]] as const as [what, icon, label] (what)}
        <button
          type="button"
          class="icon-button"
          aria-label={label}
          title={connection.readOnly ? i18n.messages.errors.READ_ONLY : label}
          disabled={isLocked}
          data-testid="value-{what}"
          onclick={() => (asked = what)}
        >
          <Icon name={icon} size={14} />
        </button>
      {/each}
    </span>
  </div>
  {#if head}
    <dl data-testid="value-facts">
      {#if isThere}
        <div>
          <dt class="visually-hidden">{words.type}</dt>
          <dd><span class="type">{head.type}</span></dd>
        </div>
        {#if head.length !== undefined}<div>
            <dt>{head.type === 'string' ? words.bytes : words.length}</dt>
            <dd data-testid="value-length">{formatCount(head.length)}</dd>
          </div>{/if}
        {#if head.vectors !== undefined}<div>
            <dt>{words.dimensions}</dt>
            <dd>{formatCount(head.vectors.dimensionCount)} × {head.vectors.quantization}</dd>
          </div>{/if}
        {#if head.memoryBytes !== undefined}<div>
            <dt>{words.memory}</dt>
            <dd>{formatBytes(head.memoryBytes)}</dd>
          </div>{/if}
        {#if head.ttlMs !== undefined}<div>
            <dt><Term term="expiry" text={words.expires} /></dt>
            <dd data-testid="value-ttl">{head.ttlMs < 0 ? words.never : words.after(formatTimeLeft(leftMs))}</dd>
          </div>{/if}
        {#if head.encoding !== undefined}<div>
            <dt>{words.encoding}</dt>
            <dd>{head.encoding}</dd>
          </div>{/if}
      {/if}
      {#if head.slot !== undefined}<div>
          <dt><Term term="slot" text={words.slot} /></dt>
          <dd>{head.slot}</dd>
        </div>{/if}
      <div>
        <dt class="visually-hidden">{words.node}</dt>
        <dd><NodeTag node={head.node} /></dd>
      </div>
    </dl>
  {/if}
  {#if connection.readOnly}<p class="value-faint locked">
      <Icon name="lock" size={12} />{i18n.messages.errors.READ_ONLY}
    </p>{/if}
</div>

{#if asked === 'expiry'}
  <ExpiryDialog {open} ttlMs={(head?.ttlMs ?? -1) < 0 ? undefined : leftMs} onclose={close} />
{:else if asked === 'rename' || asked === 'duplicate'}
  <NewNameDialog {open} kind={asked} onclose={close} />
{:else if asked === 'delete'}
  <EditDialog
    key={open.address.key}
    title={words.deleteTitle}
    lead={words.deleteLead}
    action={words.delete}
    isGrave
    run={() => open.edit({ kind: 'delete' }, () => values.dropDrafts(open.address))}
    onclose={close}
  >
    <p class="mono doomed"><bdi>{shownName}</bdi></p>
  </EditDialog>
{/if}

<style>
  bdi {
    white-space-collapse: preserve;
  }

  .head {
    flex: none;
    padding-bottom: var(--space-2);
    border-bottom: 1px solid var(--line);
  }

  .value-bar {
    flex-wrap: nowrap;
    padding-bottom: var(--space-1);
  }

  h2 {
    display: -webkit-box;
    overflow: hidden;
    font-size: var(--text-body);
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow-wrap: anywhere;
  }

  .tools,
  .locked,
  dl,
  dl div {
    display: flex;
    align-items: center;
  }

  dl {
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-3);
    padding: 0 var(--space-3);
    font-size: var(--text-small);
  }

  dl div {
    gap: var(--space-1);
  }

  dt {
    color: var(--ink-faint);
  }

  .type {
    padding: 1px 7px;
    border-radius: var(--radius-small);
    background: var(--accent-soft);
    color: var(--accent-strong);
    font-weight: 600;
  }

  .locked {
    gap: var(--space-1);
    padding: var(--space-1) var(--space-3) 0;
  }

  .doomed {
    overflow: hidden;
    overflow-wrap: anywhere;
  }
</style>
