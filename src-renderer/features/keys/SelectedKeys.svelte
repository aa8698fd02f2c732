<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import CopyButton from '../../ui/CopyButton.svelte'
  import Icon from '../../ui/Icon.svelte'
  import DeleteKeysDialog from './DeleteKeysDialog.svelte'
  import type { KeyResults } from './key-results.svelte.ts'

  const { connection, results }: { connection: ConnectionInfo; results: KeyResults } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.keys)
  const { selected } = $derived(results)
</script>

<!-- Below the list, so that no row moves under the pointer when it appears. -->
{#if selected.size > 0}
  <div class="bar flex-row" data-testid="keys-selected">
    <span class="flex-fill truncate" role="status">{text.selected(selected.size)}</span>
    <CopyButton text={() => [...selected].join('\n')} label={text.copyNames} />
    <button
      type="button"
      class="button"
      data-testid="keys-delete-selected"
      disabled={connection.readOnly}
      title={connection.readOnly ? text.readOnly : undefined}
      onclick={() => (results.toDelete = [...selected])}
    >
      {text.row.delete}
    </button>
    <button
      type="button"
      class="icon-button"
      aria-label={text.selectNone}
      title={text.selectNone}
      onclick={() => selected.clear()}
    >
      <Icon name="close" size={14} />
    </button>
  </div>
{/if}
{#if results.toDelete !== undefined}<DeleteKeysDialog {connection} {results} names={results.toDelete} />{/if}

<style>
  .bar {
    flex: none;
    padding: 4px var(--space-2) 4px var(--space-3);
    border-top: 1px solid var(--line);
    font-size: var(--text-small);
  }
</style>
