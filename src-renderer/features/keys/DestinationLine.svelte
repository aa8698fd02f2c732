<script lang="ts">
  import type { Destination } from '../../../src-main/contract/model.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import type { Latest } from './values/open-key.svelte.ts'

  interface Props {
    destination: Latest<Destination>
    verb: 'writes' | 'reads'
    /** In place of all its servers. */
    only?: Destination['servers'] | undefined
  }
  const { destination, verb, only }: Props = $props()
  const MAX_NAMED = 3
  const i18n = getLanguage()
  const text = $derived(i18n.messages.keys.destination)
  const { value, failure } = $derived(destination)

  function serversOf(servers: Destination['servers']): string {
    const named = servers
      .slice(0, MAX_NAMED)
      .map((node) => (node.role === 'replica' ? text.replica(displayAddress(node)) : displayAddress(node)))
      .join(', ')
    if (servers.length < 2) return named || text.nobody
    return text.shards(servers.length, servers.length > MAX_NAMED ? `${named}, …` : named)
  }
</script>

<div class="destination" data-testid="destination-{verb}">
  {#if failure !== undefined}
    <p class="warn">{i18n.messages.render(failure.message)}</p>
  {:else if value !== undefined}
    <p>
      {text[verb]}
      <strong>{serversOf(only ?? value.servers)}</strong>
      {#if value.group !== undefined}· {text.group} <strong><bdi>{value.group}</bdi></strong>{/if}
      · <strong class="database">{text.database(value.db)}</strong>
    </p>
    {#if value.typedReplica !== undefined}<p class={{ warn: verb === 'writes' }}>
        {text.typedReplica[verb](value.typedReplica)}
      </p>{/if}
  {/if}
</div>

<style>
  .database {
    white-space: nowrap;
  }

  .destination {
    flex: none;
    min-height: calc(1lh + 12px);
    padding: 6px var(--space-3);
    border-radius: var(--radius);
    background: var(--surface-sunken);
    overflow-wrap: anywhere;
  }

  p {
    margin: 0;
  }

  strong {
    font-weight: 600;
  }

  .warn {
    color: var(--warn);
  }
</style>
