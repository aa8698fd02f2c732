<script lang="ts">
  import type { Answers } from '../../../src-main/contract/model.ts'
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { shardOf } from '../topology/shard-groups.ts'
  import { getApp } from '../../app/app-state.svelte.ts'

  const { node, connectionId }: { node: Answers['nodes'][number]; connectionId: string } = $props()
  const app = getApp()
  const shard = $derived.by(() => {
    const topology = app.topologies.of(connectionId)
    return topology === undefined ? undefined : shardOf(topology, node.nodeId)
  })
</script>

<span class="node" title={app.messages.terminalTools.roles[node.role]}>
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
