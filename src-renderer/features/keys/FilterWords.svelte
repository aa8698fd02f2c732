<script lang="ts">
  import type { KeyFilter } from '../../../src-main/contract/model.ts'
  import { formatExactly } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { filter }: { filter: KeyFilter } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.keys.filter)
  const conditions = $derived.by(() => {
    const { type, expiry, slots } = filter
    const expires = typeof expiry === 'number' ? text.within(formatExactly(expiry * 1000)) : expiry && text[expiry]
    return [type && text.ofType(type), slots && text.inSlots(...slots), expires]
      .filter((words) => words !== undefined)
      .map((words) => ` ${words}`)
      .join('')
  })
</script>

<span>
  {#if filter.pattern === ''}{text.allKeys}{:else}{text.matching}
    <code class="wrap-anywhere"><bdi>{filter.pattern}</bdi></code>{/if}{conditions}
</span>
