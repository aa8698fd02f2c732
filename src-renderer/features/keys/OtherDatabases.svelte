<script lang="ts">
  import { formatCount } from '../../../src-main/shared/format.ts'
  import { getApp } from '../../app/app-state.svelte.ts'
  import type { KeyspaceAddress } from '../connect/connections.svelte.ts'
  import { watchDatabases } from './keyspace-facts.svelte.ts'

  const { address, words }: { address: KeyspaceAddress; words: 'elsewhere' | 'notIncluded' } = $props()
  const MAX_NAMED = 16
  const app = getApp()
  const text = $derived(app.messages.keys.keyspace)
  const databases = watchDatabases(app, () => address)
  const others = $derived(databases.value?.filled.filter(({ db }) => db !== address.keyspace.db) ?? [])
  const sizes = $derived([
    ...others.slice(0, MAX_NAMED).map(({ db, keyCount }) => text.size(db, formatCount(keyCount))),
    ...(others.length > MAX_NAMED ? ['…'] : []),
  ])
</script>

{#if others.length > 0}
  <p class="text-warn" data-testid="other-databases">{text[words](sizes.join(', '))}</p>
{:else if words === 'notIncluded' && databases.value?.isCounted === false && databases.value.count !== 1}
  <p class="text-warn" data-testid="other-databases">{text.notCounted}</p>
{/if}
