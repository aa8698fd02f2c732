<script lang="ts">
  import type { BulkOrder } from '../../../../src-main/contract/bulk.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  const {
    proposed,
    onchange,
  }: { proposed: Extract<BulkOrder, { kind: 'expire' }>; onchange: (order: BulkOrder | undefined) => void } = $props()
  const UNITS_S = [1, 60, 3600, 86400] as const
  const MAX_AMOUNT = 1_000_000
  const i18n = getLanguage()
  const text = $derived(i18n.messages.bulk)
  const id = $props.id()
  const givenS = $derived(proposed.seconds ?? 3600)
  const givenUnitS = $derived(UNITS_S.findLast((each) => givenS % each === 0)!)

  let expires = $derived(proposed.seconds !== undefined)
  let unitS = $derived(givenUnitS)
  let amount = $derived<number | null>(givenS / givenUnitS)
  const isValid = $derived(
    !expires || (amount !== null && Number.isInteger(amount) && amount >= 1 && amount <= MAX_AMOUNT),
  )

  $effect(() => {
    onchange(isValid ? { ...proposed, seconds: expires ? amount! * unitS : undefined } : undefined)
  })
</script>

<div class="flex-row flex-wrap">
  <label class="check">
    <input type="radio" name={id} value={true} bind:group={expires} /><strong>{text.setExpiry}</strong>
  </label>
  <input
    class="input"
    type="number"
    min="1"
    max={MAX_AMOUNT}
    data-testid="bulk-amount"
    aria-label={text.amount}
    aria-invalid={!isValid}
    disabled={!expires}
    bind:value={amount}
  />
  <select class="input" data-testid="bulk-unit" aria-label={text.unit} disabled={!expires} bind:value={unitS}>
    {#each UNITS_S as each (each)}<option value={each}>{text.units[each]}</option>{/each}
  </select>
  {#if !isValid}<span class="problem" role="alert">{text.badAmount}</span>{/if}
</div>
<label class="check">
  <input type="radio" name={id} value={false} data-testid="bulk-never" bind:group={expires} /><strong>
    {text.removeExpiry}
  </strong>
</label>

<style>
  .input {
    width: 110px;
  }
</style>
