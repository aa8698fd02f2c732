<script lang="ts">
  import type { SlotKey, SlotKeys } from '../../../src-main/contract/model.ts'
  import { formatBytes, formatCount, formatDuration } from '../../../src-main/shared/format.ts'
  import { displayAddress } from '../../../src-main/shared/address.ts'
  import { getLayout } from '../../app/layout.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { getLab } from '../lab/lab.svelte.ts'
  import { getKeyLookup } from '../lab/lookup.svelte.ts'
  import DataTable from '../../ui/DataTable.svelte'

  const { keys }: { keys: SlotKeys } = $props()
  const i18n = getLanguage()
  const lookup = getKeyLookup()
  const lab = getLab()
  const layout = getLayout()
  const text = $derived(i18n.messages.slots)

  function lookUp({ name }: SlotKey) {
    lookup.text = name
    lab.page = 'keys'
    layout.view = 'lookup'
  }

  function ttl({ ttlMs }: SlotKey): string {
    if (ttlMs === undefined || ttlMs < -1) return i18n.messages.app.unknown
    return ttlMs === -1 ? text.noExpiry : formatDuration(ttlMs)
  }
</script>

<div data-testid="slot-keys">
  {#each keys.places as place (place.node.nodeId)}
    <h3 class="eyebrow">
      {place.why === 'owner'
        ? text.keysAt(text.keyCount(formatCount(place.count)), displayAddress(place.node))
        : text.importingAt(text.keyCount(formatCount(place.count)), displayAddress(place.node))}
    </h3>
    {#if place.failure !== undefined}
      <p class="problem">{i18n.messages.render(place.failure)}</p>
    {:else if place.keys.length === 0}
      <p>{text.noKeys}</p>
    {:else}
      {#if place.count > place.keys.length}<p>{text.firstKeys(place.keys.length)}</p>{/if}
      <DataTable fixed nowrap padding="3px 8px 3px 0">
        <thead>
          <tr>
            <th>{text.keyColumns.key}</th><th>{text.keyColumns.type}</th><th>{text.keyColumns.ttl}</th><th
              class="number"
            >
              {text.keyColumns.size}
            </th>
          </tr>
        </thead>
        <tbody>
          {#each place.keys as key, index (index)}
            <tr data-testid="slot-key">
              <th scope="row">
                {#if key.isExact}<button type="button" class="mono" title={text.lookUp} onclick={() => lookUp(key)}>
                    {key.name}
                  </button>{:else}<code title={key.name}>{key.name}</code>{/if}
              </th>
              <td>{key.type ?? i18n.messages.app.unknown}</td>
              <td>{ttl(key)}</td>
              <td class="number">
                {key.sizeBytes === undefined ? i18n.messages.app.unknown : formatBytes(key.sizeBytes)}
              </td>
            </tr>
          {/each}
        </tbody>
      </DataTable>
    {/if}
  {:else}
    <p class="problem">{text.nobody}</p>
  {/each}
</div>

<style>
  div {
    display: grid;
    gap: 6px;
  }

  p:not(.problem) {
    color: var(--ink-soft);
    font-size: var(--text-small);
  }

  th,
  td {
    overflow: hidden;
    text-overflow: ellipsis;
  }

  thead th:not(:first-child) {
    width: 68px;
  }

  button {
    max-width: 100%;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent-strong);
    text-align: left;
    overflow: hidden;
    text-overflow: ellipsis;
    cursor: pointer;
  }

  .number {
    padding-right: 0;
  }
</style>
