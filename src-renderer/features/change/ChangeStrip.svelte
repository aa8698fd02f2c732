<script lang="ts">
  import type { UnfinishedOperation } from '../../../src-main/contract/trib.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getNotices } from '../../ui/notices-state.svelte.ts'
  import { getConnections } from '../connect/connections.svelte.ts'
  import FinishDialog from './FinishDialog.svelte'
  import RunningChange from './RunningChange.svelte'
  import UnfinishedChange from './UnfinishedChange.svelte'
  import { getChanges } from './changes.svelte.ts'

  const i18n = getLanguage()
  const connections = getConnections()
  const changes = getChanges()
  const notices = getNotices()
  const text = $derived(i18n.messages.changes.strip)
  const connection = $derived(connections.selected)
  const unfinished = $derived(connection === undefined ? [] : changes.of(connection.connectionId).unfinished)
  /** What runs here comes first, then what runs at other clusters. */
  const running = $derived(
    changes.running.toSorted(
      (a, b) =>
        Number(b.connectionId === connection?.connectionId) - Number(a.connectionId === connection?.connectionId),
    ),
  )
  const isBusyHere = $derived(running.some(({ connectionId }) => connectionId === connection?.connectionId))
  let asked = $state.raw<{ readonly operation: UnfinishedOperation; readonly how: 'resume' | 'rollback' } | undefined>(
    undefined,
  )

  /** Production asks for its name first, and an import for its password, which journals don't keep. */
  async function finish(operation: UnfinishedOperation, how: 'resume' | 'rollback') {
    if (connection === undefined) return
    if (connection.environment === 'production' || operation.kind === 'import') return void (asked = { operation, how })
    const result = await changes.finish(connection.connectionId, operation.operationId, how)
    if (!result.ok) notices.fail(result)
  }
</script>

<!-- What changes a cluster right now, or was interrupted: in sight in every view. -->
{#if running.length > 0 || unfinished.length > 0}
  <section aria-label={text.label} data-testid="change-strip">
    {#each running as change (change.changeId)}<RunningChange
        {change}
        isHere={change.connectionId === connection?.connectionId}
      />{/each}
    {#if connection !== undefined && !isBusyHere && unfinished[0] !== undefined}
      {const operation = $derived(unfinished[0])}
      <UnfinishedChange
        {operation}
        others={unfinished.length - 1}
        mayChange={!connection.readOnly}
        onfinish={(how) => void finish(operation, how)}
      />
    {/if}
  </section>
{/if}
{#if asked !== undefined && connection !== undefined}
  <FinishDialog {connection} {...asked} onclose={() => (asked = undefined)} />
{/if}

<style>
  section {
    display: grid;
    flex: none;
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }
</style>
