<script lang="ts">
  import type { NodeMemory } from '../../../../src-main/contract/bulk.ts'
  import NodeTag from '../../../ui/NodeTag.svelte'
  import { formatBytes, formatCount } from '../../../../src-main/shared/format.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import type { KeyspaceAddress } from '../../connect/connections.svelte.ts'
  import { getBulk } from './bulk.svelte.ts'

  const { address }: { address: KeyspaceAddress } = $props()
  const MAX_SHOWN = 3
  const i18n = getLanguage()
  const bulk = getBulk()
  const text = $derived(i18n.messages.bulk)
  let nodes = $state.raw<readonly NodeMemory[]>([])
  /** Those that evict first, and of them the fullest. */
  const limited = $derived(
    nodes
      .flatMap(({ node, memory }) =>
        memory?.freeBytes === undefined
          ? []
          : [{ node, freeBytes: memory.freeBytes, policy: memory.policy, evicts: memory.policy !== 'noeviction' }],
      )
      .sort((a, b) => Number(b.evicts) - Number(a.evicts) || a.freeBytes - b.freeBytes),
  )

  $effect(() => {
    let isCurrent = true
    void bulk.memoryOf(address).then((told) => (nodes = isCurrent ? told : nodes))
    return () => (isCurrent = false)
  })
</script>

<div data-testid="bulk-memory">
  {#each limited.slice(0, MAX_SHOWN) as { node, freeBytes, policy, evicts }, at (at)}
    <p class={{ 'text-warn': evicts }}>
      <NodeTag {node} /> · {text.memoryFree(formatBytes(freeBytes), policy)}
      {evicts ? text.memoryEvicts : text.memoryRefuses}
    </p>
  {/each}
  {#if limited.length > MAX_SHOWN}<p>{text.memoryMore(formatCount(limited.length - MAX_SHOWN))}</p>{/if}
  {#if nodes.some(({ memory }) => memory === undefined)}
    <p>{text.memoryUnknown}</p>
  {:else if nodes.length > 0 && limited.length === 0}
    <p>{text.memoryUnlimited}</p>
  {/if}
</div>

<style>
  /* Its room is kept from the start, so that the buttons don't move under the pointer. */
  div {
    min-height: 1.5em;
    color: var(--ink-soft);
    font-size: var(--text-small);
  }
</style>
