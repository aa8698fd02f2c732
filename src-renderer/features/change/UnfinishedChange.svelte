<script lang="ts">
  import type { UnfinishedOperation } from '../../../src-main/contract/trib.ts'
  import Icon from '../../ui/Icon.svelte'
  import { formatClock } from '../../../src-main/shared/format.ts'
  import { getLayout } from '../../app/layout.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getChanges } from './changes.svelte.ts'

  interface Props {
    operation: UnfinishedOperation
    /** How many more there are. */
    others: number
    /** False on a read-only connection. */
    mayChange: boolean
    onfinish: (how: 'resume' | 'rollback') => void
  }
  const { operation, others, mayChange, onfinish }: Props = $props()
  const i18n = getLanguage()
  const changes = getChanges()
  const layout = getLayout()
  const text = $derived(i18n.messages.changes.strip)
  const failure = $derived(i18n.messages.render(operation.failure ?? ''))
  const status = $derived.by(() => {
    if (operation.isUnderWay) return text.elsewhere
    if (operation.isRollingBack) return text.halfBack
    return operation.isStopped ? text.paused : text.interrupted
  })
  const startedAt = $derived(formatClock(Date.parse(operation.startedAt)).slice(0, 5))

  function showDetails() {
    changes.shownId = operation.operationId
    layout.showDock('changes')
  }
</script>

<div class="change" data-testid="change-unfinished">
  <Icon name="alert" size={14} />
  <strong>{i18n.messages.changes.titles[operation.kind] ?? operation.kind}</strong>
  <span class="soft">
    {status} · {startedAt} · {text.steps(operation.stepsDone, operation.stepCount)}
    {#if others > 0}{text.others(others)}{/if}
  </span>
  <span class="reason truncate" title={failure}>{operation.isStopped ? '' : failure}</span>
  {#if mayChange && !operation.isUnderWay}
    {#if !operation.isRollingBack}<button
        type="button"
        class="button primary"
        data-testid="change-go-on"
        onclick={() => onfinish('resume')}
      >
        {text.goOn}
      </button>{/if}
    <button type="button" class="button" data-testid="change-take-back" onclick={() => onfinish('rollback')}>
      {operation.keysStay ? text.giveUp : text.takeBack}
    </button>
  {/if}
  <button type="button" class="button quiet" data-testid="change-details" onclick={showDetails}>{text.details}</button>
</div>

<style>
  .change {
    /* Or a long reason would widen it, and push the buttons out of sight. */
    contain: inline-size;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px var(--space-2);
    padding: 6px var(--space-4);
    background: var(--warn-soft);
    color: var(--warn);
  }

  strong {
    color: var(--ink);
  }

  .soft,
  .reason {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  .reason {
    flex: 1 1 0;
    min-width: 80px;
  }
</style>
