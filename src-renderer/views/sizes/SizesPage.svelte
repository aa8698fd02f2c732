<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'

  const { connection }: { connection: ConnectionInfo } = $props()
</script>

<p>{connection.name}</p>
