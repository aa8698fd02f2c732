<script lang="ts">
  import type { KeyFilter } from '../../../src-main/contract/model.ts'
  import { readSlotRanges } from '../change/typed-ranges.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  interface Props {
    filter: KeyFilter
    isCluster: boolean
    /** The start of each field's test id. */
    testId?: string
    /** Patterns to offer. */
    recent?: readonly string[]
    /** Gets undefined while a field can't be read. */
    onchange: (filter: KeyFilter | undefined) => void
  }
  const { filter, isCluster, testId = 'filter', recent = [], onchange }: Props = $props()
  const TYPES = ['string', 'hash', 'list', 'set', 'zset', 'stream', 'ReJSON-RL', 'array', 'vectorset']
  const EXPIRIES = ['any', 'never', 'some', 60, 3600, 86400] as const
  const i18n = getLanguage()
  const text = $derived(i18n.messages.keys.filter)
  const id = $props.id()

  let pattern = $derived(filter.pattern)
  let type = $derived(filter.type ?? '')
  let expiry = $derived<NonNullable<KeyFilter['expiry']> | 'any'>(filter.expiry ?? 'any')
  // As a text of its own, so that `5-5` on the way to `5-50` isn't rewritten while the user types.
  const givenSlots = $derived([...new Set(filter.slots)].join('-'))
  let slotsText = $derived(givenSlots)
  const ranges = $derived(slotsText.trim() === '' ? [] : readSlotRanges(slotsText))
  const isValid = $derived(ranges !== undefined && ranges.length <= 1)

  function tell() {
    onchange(
      isValid
        ? {
            pattern,
            type: type === '' ? undefined : type,
            expiry: expiry === 'any' ? undefined : expiry,
            slots: ranges?.[0],
          }
        : undefined,
    )
  }
</script>

<div class="fields">
  <input
    class="input pattern"
    data-testid="{testId}-pattern"
    aria-label={text.pattern}
    placeholder={text.patternExample}
    maxlength="4096"
    spellcheck="false"
    autocomplete="off"
    list={recent.length > 0 ? `${id}-recent` : undefined}
    bind:value={pattern}
    oninput={tell}
  />
  <datalist id="{id}-recent">
    {#each recent as each (each)}<option value={each}></option>{/each}
  </datalist>
  <select class="input" data-testid="{testId}-type" aria-label={text.type} bind:value={type} onchange={tell}>
    <option value="">{text.anyType}</option>
    {#each new Set([...TYPES, filter.type ?? 'string']) as each (each)}<option value={each}>{each}</option>{/each}
  </select>
  <select class="input" data-testid="{testId}-expiry" aria-label={text.expiry} bind:value={expiry} onchange={tell}>
    {#each EXPIRIES as each (each)}<option value={each}>{text.expiries[each]}</option>{/each}
  </select>
  {#if isCluster}
    <input
      class="input slots"
      data-testid="{testId}-slots"
      aria-label={text.slots}
      title={text.slots}
      placeholder={text.slotsExample}
      aria-invalid={!isValid}
      aria-describedby={isValid ? undefined : id}
      autocomplete="off"
      bind:value={slotsText}
      oninput={tell}
    />
  {/if}
  {#if !isValid}<p class="problem" {id}>{text.badSlots}</p>{/if}
</div>

<style>
  .fields {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    gap: var(--space-2);
    min-width: 0;
  }

  .input {
    width: auto;
  }

  .pattern {
    flex: 1 1 240px;
    min-width: 0;
  }

  .pattern:not(:placeholder-shown) {
    font-family: var(--mono);
  }

  .slots {
    width: 104px;
  }

  p {
    flex-basis: 100%;
  }
</style>
