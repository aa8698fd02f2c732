<script lang="ts">
  import { untrack } from 'svelte'
  import { formatAddress } from '../../../src-main/shared/address.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import { watchDestination } from './keyspace-facts.svelte.ts'
  import DestinationLine from './DestinationLine.svelte'
  import { getKeyspace } from './keyspace-context.ts'

  /** In a cluster, `key` narrows it to that key's primary, and to that of `otherKey`. */
  const { key, otherKey }: { key?: string | undefined; otherKey?: string | undefined } = $props()
  const address = getKeyspace()
  const destination = watchDestination(getApp(), () => ({ ...address, key }))
  const other =
    untrack(() => otherKey) === undefined
      ? undefined
      : watchDestination(getApp(), () => ({ ...address, key: otherKey }))
  const servers = $derived([destination, other].flatMap((each) => each?.value?.servers ?? []))
  const only = $derived([...new Map(servers.map((node) => [formatAddress(node), node])).values()])
</script>

<DestinationLine {destination} verb="writes" {only} />
