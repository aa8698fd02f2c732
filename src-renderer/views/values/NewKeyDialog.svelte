<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'

  const { connection }: { connection: ConnectionInfo; prefix: string; oncreated: (name: string) => void; onclose: () => void } = $props()
</script>

<p>{connection.name}</p>
