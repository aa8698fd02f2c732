<script lang="ts">
  import type { Answers } from '../../../src-main/contract/model.ts'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { shardOf } from '../topology/shard-groups.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getTopologies } from '../topology/topologies.svelte.ts'

  const { node, connectionId }: { node: Answers['nodes'][number]; connectionId: string } = $props()
  const topologies = getTopologies()
  const i18n = getLanguage()
  const shard = $derived.by(() => {
    const topology = topologies.of(connectionId)
    return topology === undefined ? undefined : shardOf(topology, node.nodeId)
  })
</script>

<span class="node" title={i18n.messages.terminalTools.roles[node.role]}>
  {#if shard}<ShardBadge letter={shard.letter} colorIndex={shard.colorIndex} hollow={node.role !== 'primary'} />{/if}
  <span class="mono">{displayAddress(node)}</span>
</span>

<style>
  .node {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    white-space: nowrap;
  }
</style>
