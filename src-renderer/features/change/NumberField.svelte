<script lang="ts">
  import { getLanguage } from '../../i18n/language.svelte.ts'

  interface Props {
    label: string
    /** undefined for none, which only optional fields allow. */
    value: number | undefined
    least: number
    most: number
    placeholder?: string | undefined
    problem?: string | undefined
    unit?: string | undefined
    testId: string
    onchoose: (value: number | undefined) => void
  }
  const { label, value, least, most, placeholder, problem, unit, testId, onchoose }: Props = $props()
  const i18n = getLanguage()
  const problemId = $props.id()
  const given = $derived(value === undefined ? '' : String(value))
  // What was typed stays until another value is given, also while it is no number yet.
  let typed = $derived(given)
  const isOptional = $derived(placeholder !== undefined)
  const isRight = $derived(
    (typed.trim() === '' && isOptional) ||
      (/^\d{1,9}$/.test(typed.trim()) && Number(typed) >= least && Number(typed) <= most),
  )
  const complaint = $derived(isRight ? problem : i18n.messages.changes.fields.wholeNumber(least, most))

  function take() {
    if (isRight) onchoose(typed.trim() === '' ? undefined : Number(typed))
  }
</script>

<label class="field">
  <span>{label}</span>
  <span class="flex-row-tight">
    <input
      class="input"
      inputmode="numeric"
      autocomplete="off"
      data-testid={testId}
      {placeholder}
      bind:value={typed}
      oninput={take}
      aria-invalid={complaint !== undefined}
      aria-describedby={complaint === undefined ? undefined : problemId}
      {@attach (input) => input.setCustomValidity(isRight ? '' : (complaint ?? ''))}
    />
    {#if unit}<span>{unit}</span>{/if}
  </span>
  {#if complaint !== undefined}<span class="problem" id={problemId} role="alert">{complaint}</span>{/if}
</label>

<style>
  .field > .problem {
    color: var(--bad);
  }
</style>
