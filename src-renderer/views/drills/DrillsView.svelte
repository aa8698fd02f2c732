<script lang="ts">
  import GossipView from '../gossip/GossipView.svelte'
</script>

<GossipView />
