<script lang="ts">
  import type { Databases } from '../../../src-main/contract/model.ts'
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  interface Props {
    db: number
    databases: Databases | undefined
    testId: string
    onchoose: (db: number) => void
    onfocus?: (() => void) | undefined
  }
  const { db, databases, testId, onchoose, onfocus }: Props = $props()
  const USUAL_COUNT = 16
  /** Beyond these, only databases that have keys are listed. */
  const MAX_LISTED = 64
  const OTHER = 'other'
  const i18n = getLanguage()
  const text = $derived(i18n.messages.keys.keyspace)
  const { count, filled = [], isCounted = false } = $derived<Partial<Databases>>(databases ?? {})
  const listedCount = $derived(Math.min(count ?? USUAL_COUNT, MAX_LISTED))
  const numbers = $derived([
    ...Array(listedCount).keys(),
    ...[db, ...filled.map((each) => each.db)]
      .filter((each, at, all) => each >= listedCount && all.indexOf(each) === at)
      .sort((a, b) => a - b),
  ])
  let isTyping = $state(false)

  function labelOf(number: number): string {
    const keyCount = filled.find((each) => each.db === number)?.keyCount
    return text.option(number, isCounted ? formatCount(keyCount ?? 0) : undefined)
  }

  function take({ currentTarget: { value } }: { currentTarget: HTMLInputElement | HTMLSelectElement }) {
    isTyping = value === OTHER
    if (/^\d{1,9}$/.test(value)) onchoose(Number(value))
  }

  function takeOnEnter(event: KeyboardEvent & { currentTarget: HTMLInputElement }) {
    if (event.key !== 'Enter') return
    event.preventDefault()
    event.currentTarget.blur()
  }
</script>

{#if isTyping}
  <input
    class="input"
    inputmode="numeric"
    data-testid="{testId}-number"
    aria-label={text.number}
    placeholder={text.number}
    onblur={take}
    onkeydown={takeOnEnter}
    {@attach (input) => input.focus()}
  />
{:else}
  <select class="input" data-testid={testId} aria-label={text.database} value={String(db)} onchange={take} {onfocus}>
    {#each numbers as number (number)}<option value={String(number)}>{labelOf(number)}</option>{/each}
    {#if count !== listedCount}<option value={OTHER}>{text.other}</option>{/if}
  </select>
{/if}
