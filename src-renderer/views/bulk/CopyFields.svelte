<script lang="ts">
  import type { BulkOrder } from '../../../src-main/contract/bulk.ts'
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import { getApp } from '../../state/app.svelte.ts'

  interface Props {
    proposed: Extract<BulkOrder, { kind: 'copy' }>
    connection: ConnectionInfo
    targetId: string
    onchange: (order: BulkOrder | undefined) => void
  }
  // eslint-disable-next-line prefer-const -- a bound prop needs `let`
  let { proposed, connection, targetId = $bindable(), onchange }: Props = $props()
  const app = getApp()
  const text = $derived(app.messages.bulk)

  let oldPrefix = $derived(proposed.oldPrefix)
  let newPrefix = $derived(proposed.newPrefix)
  const isOntoItself = $derived(targetId === connection.connectionId && oldPrefix === newPrefix)
  /** Names in quotes have escapes, which the page doesn't read. */
  const example = $derived(/^["']/.test(oldPrefix) || /^["']/.test(newPrefix) ? undefined : app.bulk.preview?.names.find((name) => !name.startsWith('"') && name.startsWith(oldPrefix)))

  $effect(() => {
    onchange(isOntoItself ? undefined : { ...proposed, targetId, oldPrefix, newPrefix })
  })

  function nameOf({ connectionId, name, readOnly }: ConnectionInfo): string {
    if (readOnly) return text.targetReadOnly(name)
    return connectionId === connection.connectionId ? text.targetHere(name) : name
  }
</script>

<div class="row">
  <label class="field">
    <span>{text.target}</span>
    <select class="input" data-testid="bulk-target" bind:value={targetId}>
      {#each app.connections.list as each (each.connectionId)}<option value={each.connectionId}>{nameOf(each)}</option>{/each}
    </select>
  </label>
  <label class="field"><span>{text.oldPrefix}</span><input class="input" data-testid="bulk-old-prefix" maxlength="4096" autocomplete="off" spellcheck="false" bind:value={oldPrefix} /></label>
  <label class="field"><span>{text.newPrefix}</span><input class="input" data-testid="bulk-new-prefix" maxlength="4096" autocomplete="off" spellcheck="false" bind:value={newPrefix} /></label>
</div>
<p class="truncate" data-testid="bulk-example">
  {#if isOntoItself}
    {text.ontoItself}
  {:else if example !== undefined}
    <code><bdi>{example}</bdi> → <bdi>{newPrefix}{example.slice(oldPrefix.length)}</bdi></code>
  {/if}
</p>

<style>
  .row {
    display: grid;
    grid-template-columns: minmax(0, 3fr) repeat(2, minmax(0, 2fr));
    gap: var(--space-3);
  }

  input {
    font-family: var(--mono);
  }

  p {
    min-height: 1.5em;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
