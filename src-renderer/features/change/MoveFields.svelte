<script lang="ts">
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { formatSlotRanges } from '../../ui/slot-ranges.ts'
  import { readSlotRanges } from './typed-ranges.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { WantedChange } from './changes.svelte.ts'
  import NumberField from './NumberField.svelte'
  import type { PrimaryChoice } from './primary-choices.ts'

  type Move = Extract<WantedChange, { kind: 'reshard' | 'move-slots' }>
  interface Props {
    wanted: Move
    primaries: readonly PrimaryChoice[]
    /** What the services say of one of the choices. */
    problemOf: (field: 'from' | 'to') => string | undefined
    onchoose: (wanted: Move) => void
  }
  const { wanted, primaries, problemOf, onchoose }: Props = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.changes.fields)
  const sources = $derived(primaries.filter(({ nodeId, slotCount }) => nodeId !== wanted.to && slotCount > 0))
  const isAll = $derived(
    wanted.kind === 'reshard' &&
      (wanted.from.includes('all') ||
        (sources.length > 1 && sources.every(({ nodeId }) => wanted.from.includes(nodeId)))),
  )
  const most = $derived(
    Math.max(
      1,
      sources
        .filter(({ nodeId }) => isAll || (wanted.kind === 'reshard' && wanted.from.includes(nodeId)))
        .reduce((sum, { slotCount }) => sum + slotCount, 0),
    ),
  )
  // svelte-ignore state_referenced_locally
  let typedRanges = $state(wanted.kind === 'move-slots' ? formatSlotRanges(wanted.ranges).text : '')
  const ranges = $derived(readSlotRanges(typedRanges))

  function take(nodeId: string, isChosen: boolean) {
    if (wanted.kind !== 'reshard') return
    const before = isAll ? [] : wanted.from
    const from = isChosen ? [...before, nodeId] : before.filter((id) => id !== nodeId)
    onchoose({ ...wanted, from: from.length === 0 ? ['all'] : from })
  }

  /** A primary can't give slots to itself. */
  function goTo(to: string) {
    if (wanted.kind === 'move-slots') return onchoose({ ...wanted, to })
    const from = isAll ? [] : wanted.from.filter((id) => id !== to)
    onchoose({ ...wanted, to, from: from.length === 0 ? ['all'] : from })
  }
</script>

{#if wanted.kind === 'reshard'}
  <NumberField
    label={text.slotCount}
    value={wanted.slotCount}
    least={1}
    {most}
    testId="change-slot-count"
    onchoose={(slotCount) => slotCount !== undefined && onchoose({ ...wanted, slotCount })}
  />
{:else}
  <label class="field">
    <span>{text.ranges}</span>
    <input
      class="input mono"
      data-testid="change-ranges"
      autocomplete="off"
      spellcheck="false"
      bind:value={typedRanges}
      oninput={() =>
        ranges !== undefined && onchoose({ ...wanted, ranges: ranges.map(([first, last]) => [first, last]) })}
      aria-invalid={ranges === undefined}
      {@attach (input) => input.setCustomValidity(ranges === undefined ? text.rangesInvalid : '')}
    />
    {#if ranges === undefined}<span class="problem" role="alert">{text.rangesInvalid}</span>{/if}
  </label>
{/if}
<label class="field">
  <span>{text.to}</span>
  <select class="input" data-testid="change-to" value={wanted.to} onchange={(event) => goTo(event.currentTarget.value)}>
    {#each primaries as { nodeId, name } (nodeId)}<option value={nodeId}>{name}</option>{/each}
  </select>
  {#if problemOf('to') !== undefined}<span class="problem" role="alert">{problemOf('to')}</span>{/if}
</label>
{#if wanted.kind === 'reshard'}
  <fieldset>
    <legend class="field-label">{text.from}</legend>
    <label class="check">
      <input
        type="checkbox"
        data-testid="change-from-all"
        checked={isAll}
        disabled={isAll}
        onchange={() => onchoose({ ...wanted, from: ['all'] })}
      /><span>{text.fromAll}</span>
    </label>
    <div class="list">
      {#each sources as { nodeId, address, letter, colorIndex, slotCount } (nodeId)}
        <label class="check">
          <input
            type="checkbox"
            data-testid="change-from"
            checked={!isAll && wanted.from.includes(nodeId)}
            onchange={(event) => take(nodeId, event.currentTarget.checked)}
          /><ShardBadge {letter} {colorIndex} /><span class="mono">{address}</span><small>
            {formatCount(slotCount)}
          </small>
        </label>
      {/each}
    </div>
    {#if problemOf('from') !== undefined}<span class="problem" role="alert">{problemOf('from')}</span>{/if}
  </fieldset>
{/if}

<style>
  .list {
    display: grid;
    gap: 4px;
    max-height: 172px;
    overflow: auto;
  }

  .list .check {
    align-items: center;
  }

  .list input {
    margin-top: 0;
  }

  small {
    flex: 1;
    color: var(--ink-faint);
    font-size: var(--text-small);
    text-align: right;
  }
</style>
