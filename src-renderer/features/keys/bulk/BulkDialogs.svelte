<script lang="ts">
  import { untrack } from 'svelte'
  import type { ConnectionInfo } from '../../../../src-main/contract/model.ts'
  import { getKeys } from '../keys.svelte.ts'
  import JobDialog from './JobDialog.svelte'
  import { getBulk } from './bulk.svelte.ts'

  const { connection }: { connection: ConnectionInfo } = $props()
  const bulk = getBulk()
  const keys = getKeys()

  $effect(() => {
    if (!bulk.hasChangedKeys) return
    bulk.hasChangedKeys = false
    untrack(() => keys.outdate())
  })

  // Nobody would see the count of a dialog that is gone.
  $effect(() => {
    if (bulk.proposal !== undefined && bulk.proposal.connectionId !== connection.connectionId) bulk.dismiss()
  })
  $effect(() => () => bulk.dismiss())
</script>

{#each bulk.proposal?.connectionId === connection.connectionId ? [bulk.proposal] : [] as proposal (proposal)}
  <JobDialog
    {connection}
    source={{ connectionId: proposal.connectionId, keyspace: proposal.keyspace }}
    proposed={proposal.order}
  />
{/each}
