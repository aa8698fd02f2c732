<script lang="ts">
  import { untrack } from 'svelte'
  import { TIME_UNITS_MS } from './member-form.ts'
  import { selectText } from '../../../ui/select-text.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  interface Props {
    /** Without a time, it never expires. The field shows it rounded. */
    ttlMs: number | undefined
    autofocus?: boolean
    oninput?: () => void
  }
  // eslint-disable-next-line prefer-const -- a prop that is bound needs `let`, and all props stand in one declaration
  let { ttlMs = $bindable(), autofocus = false, oninput }: Props = $props()
  const i18n = getLanguage()
  const words = $derived(i18n.messages.values)
  const UNITS = ['never', 's', 'min', 'h', 'd'] as const
  const LONGEST_MS = 100 * 365 * TIME_UNITS_MS.d
  const firstMs = untrack(() => ttlMs)
  const firstUnit =
    firstMs === undefined
      ? 'never'
      : ((['d', 'h', 'min'] as const).find((each) => firstMs >= 10 * TIME_UNITS_MS[each]) ?? 's')
  let unit = $state<(typeof UNITS)[number]>(firstUnit)
  let count = $state(
    firstMs === undefined || firstUnit === 'never' ? 60 : Math.max(1, Math.round(firstMs / TIME_UNITS_MS[firstUnit])),
  )

  $effect(() => {
    ttlMs = unit === 'never' ? undefined : count * TIME_UNITS_MS[unit]
  })
</script>

<div class="field" role="group" aria-label={words.expiresAfter} {oninput}>
  <span>{words.expiresAfter}</span>
  <div class="form-row">
    {#if unit !== 'never'}
      <!-- svelte-ignore a11y_autofocus -->
      <input
        {autofocus}
        class="input"
        name="count"
        type="number"
        min="1"
        max={LONGEST_MS / TIME_UNITS_MS[unit]}
        required
        aria-label={words.expiresAfter}
        bind:value={count}
        {@attach autofocus && firstMs !== undefined && selectText}
      />{/if}
    <!-- svelte-ignore a11y_autofocus -->
    <select class="input" name="unit" {autofocus} aria-label={words.unit} bind:value={unit}>
      {#each UNITS as each (each)}<option value={each}>{words.units[each]}</option>{/each}
    </select>
  </div>
</div>
