<script lang="ts">
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import type { Holder } from './change-map.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { WantedChange } from './changes.svelte.ts'
  import NumberField from './NumberField.svelte'
  import type { PrimaryChoice } from './primary-choices.ts'

  type Rebalance = Extract<WantedChange, { kind: 'rebalance' }>
  interface Props {
    wanted: Rebalance
    primaries: readonly PrimaryChoice[]
    /** What each of them will have. */
    holders: readonly Holder[]
    problemOf: (field: 'by' | 'weights') => string | undefined
    onchoose: (wanted: Rebalance) => void
  }
  const { wanted, primaries, holders, problemOf, onchoose }: Props = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.changes.fields)
  const MEASURES = ['slots', 'keys', 'memory', 'cpu'] as const
  const USUAL_THRESHOLD = 2
  const SHOWN = 60
  const after = $derived(new Map(holders.map((holder) => [holder.nodeId, holder.after])))
  const weights = $derived(
    new Map(
      (wanted.weights ?? []).map((weight) => [
        weight.slice(0, weight.lastIndexOf('=')),
        weight.slice(weight.lastIndexOf('=') + 1),
      ]),
    ),
  )
  let all = $state(false)
  const shown = $derived(all ? primaries : primaries.slice(0, SHOWN))

  function weigh(nodeId: string, weight: string) {
    if (!/^\d{1,6}(\.\d+)?$/.test(weight)) return
    const others = (wanted.weights ?? []).filter((known) => !known.startsWith(`${nodeId}=`))
    onchoose({ ...wanted, weights: Number(weight) === 1 ? others : [...others, `${nodeId}=${weight}`] })
  }
</script>

<div class="field">
  <span>{text.by}</span>
  <div class="segmented self-start" role="group" aria-label={text.by}>
    {#each MEASURES as by (by)}<button
        type="button"
        data-testid="change-by-{by}"
        aria-pressed={(wanted.by ?? 'slots') === by}
        onclick={() => onchoose({ ...wanted, by })}
      >
        {text.bys[by]}
      </button>{/each}
  </div>
  {#if problemOf('by') !== undefined}<span class="problem" role="alert">{problemOf('by')}</span>{/if}
</div>
<NumberField
  label={text.threshold}
  value={wanted.thresholdPercent ?? USUAL_THRESHOLD}
  least={0}
  most={100}
  unit={text.percent}
  testId="change-threshold"
  onchoose={(thresholdPercent) => onchoose({ ...wanted, thresholdPercent })}
/>
<label class="check">
  <input
    type="checkbox"
    data-testid="change-use-empty"
    checked={wanted.useEmptyPrimaries === true}
    onchange={(event) => onchoose({ ...wanted, useEmptyPrimaries: event.currentTarget.checked })}
  /><span>{text.useEmpty}</span>
</label>
<fieldset>
  <legend class="field-label">{text.weights}</legend>
  <div class="list">
    {#each shown as { nodeId, address, letter, colorIndex, slotCount } (nodeId)}
      <ShardBadge {letter} {colorIndex} />
      <span class="mono truncate" title={address}>{address}</span>
      <small>
        {formatCount(slotCount)}{#if after.has(nodeId) && after.get(nodeId) !== slotCount}&nbsp;→ {formatCount(
            after.get(nodeId) ?? 0,
          )}{/if}
      </small>
      <input
        class="input"
        data-testid="change-weight"
        inputmode="decimal"
        pattern={String.raw`\d{1,6}(\.\d+)?`}
        required
        aria-label={text.weightOf(address)}
        value={weights.get(nodeId) ?? '1'}
        oninput={(event) => weigh(nodeId, event.currentTarget.value)}
      />
    {/each}
  </div>
  {#if primaries.length > shown.length}<button type="button" class="button quiet" onclick={() => (all = true)}>
      {i18n.messages.changes.map.more(primaries.length - shown.length)}
    </button>{/if}
  {#if problemOf('weights') !== undefined}<span class="problem" role="alert">{problemOf('weights')}</span>{/if}
  <span class="hint">{text.weightsHint}</span>
</fieldset>

<style>
  .list {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto 52px;
    gap: 4px 6px;
    align-items: center;
    max-height: 236px;
    padding: 2px;
    overflow: auto;
  }

  .list .input {
    min-height: 26px;
    padding: 2px 6px;
  }

  small,
  .hint {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
