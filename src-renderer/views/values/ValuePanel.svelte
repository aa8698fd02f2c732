<script lang="ts">
  import type { ConnectionInfo } from '../../../src-main/contract/model.ts'

  const { connection }: { connection: ConnectionInfo; name: string; onchanged: () => void; onrenamed: (name: string) => void; ongone: () => void } = $props()
</script>

<p>{connection.name}</p>
