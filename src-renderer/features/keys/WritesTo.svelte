<script lang="ts">
  import { getApp } from '../../app/app-state.svelte.ts'
  import { watchDestination } from './keyspace-facts.svelte.ts'
  import DestinationLine from './DestinationLine.svelte'
  import { getKeyspace } from './keyspace-context.ts'

  /** In a cluster, `key` narrows it to that key's primary. */
  const { key }: { key?: string | undefined } = $props()
  const address = getKeyspace()
  const destination = watchDestination(getApp(), () => ({ ...address, key }))
</script>

<DestinationLine {destination} verb="writes" />
