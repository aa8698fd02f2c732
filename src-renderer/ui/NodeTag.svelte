<script lang="ts">
  import type { NodeLabel } from '../../src-main/contract/model.ts'
  import ShardBadge from './ShardBadge.svelte'

  const { node }: { node: NodeLabel } = $props()
</script>

<span class="node-tag">
  <ShardBadge letter={node.shard} colorIndex={node.colorIndex} hollow={node.role === 'replica'} /><span>
    {node.host}:{node.port}
  </span>
</span>

<style>
  .node-tag {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    font-family: var(--mono);
    font-size: var(--text-small);
    white-space: nowrap;
  }
</style>
