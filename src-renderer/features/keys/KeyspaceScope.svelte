<script lang="ts">
  import { type Snippet, untrack } from 'svelte'
  import type { KeyspaceAddress } from '../connect/connections.svelte.ts'
  import { setKeyspace } from './keyspace-context.ts'

  const { address, children }: { address: KeyspaceAddress; children: Snippet } = $props()
  setKeyspace(untrack(() => address))
</script>

{@render children()}
