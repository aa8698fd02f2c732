<script lang="ts">
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getTopologies } from '../topology/topologies.svelte.ts'

  const {
    connectionId,
    group,
    testId,
    onchoose,
  }: { connectionId: string; group: string | undefined; testId: string; onchoose: (group: string) => void } = $props()
  const i18n = getLanguage()
  const topologies = getTopologies()
  const text = $derived(i18n.messages.keys.keyspace)
  const watched = $derived(topologies.of(connectionId)?.sentinelGroups?.map(({ name }) => name) ?? [])
  /** The chosen one stays in the menu if the sentinels lose it, so that the menu never shows another. */
  const names = $derived((group === undefined || watched.includes(group) ? watched : [...watched, group]).toSorted())
</script>

<select
  class="input"
  data-testid={testId}
  aria-label={text.group}
  title={text.group}
  value={group ?? ''}
  onchange={({ currentTarget }) => onchoose(currentTarget.value)}
>
  {#if group === undefined}<option value="" disabled>{text.noGroup}</option>{/if}
  {#each names as name (name)}<option value={name}>{name}</option>{/each}
</select>
