<script lang="ts">
  import type { NodeGap } from '../../../../src-main/contract/sizes.ts'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import NodeTag from '../../../ui/NodeTag.svelte'

  const { gaps }: { gaps: readonly NodeGap[] } = $props()
  const MAX_NAMED = 4
  const i18n = getLanguage()
  const text = $derived(i18n.messages.sizes)
</script>

{#each gaps.slice(0, MAX_NAMED) as { node, failure }, at (at)}
  <p class="text-warn text-small wrap-anywhere" data-testid="sizes-gap">
    <NodeTag {node} />
    {text.notIncluded}
    {i18n.messages.render(failure ?? '')}
  </p>
{/each}
{#if gaps.length > MAX_NAMED}<p class="text-warn text-small">{text.moreNodes(gaps.length - MAX_NAMED)}</p>{/if}
