<script lang="ts">
  import type { WalkProgress } from '../../../src-main/contract/model.ts'

  const { progress }: { progress: WalkProgress } = $props()
</script>

<p>{progress.shards.length}</p>
