<script lang="ts">
  import ShardBadge from '../../ui/ShardBadge.svelte'
  import DataTable from '../../ui/DataTable.svelte'
  import type { Holder, MoveRow } from './change-map.ts'
  import { formatBytes, formatCount, formatDuration } from '../../../src-main/shared/format.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { rows }: { rows: readonly MoveRow[] } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.changes.map)
  const SHOWN = 8
  let all = $state(false)
  const shown = $derived(all ? rows : rows.slice(0, SHOWN))
</script>

{#snippet place(holder: Holder | undefined)}
  {#if holder !== undefined}<span class="place">
      <ShardBadge letter={holder.letter ?? '+'} colorIndex={holder.colorIndex} /><span class="mono">
        {holder.address}
      </span>{#if holder.letter === undefined}<small class="text-note">{text.joins}</small>{/if}
    </span>{/if}
{/snippet}

<DataTable large nowrap padding="3px 8px 3px 0" data-testid="change-moves">
  <thead>
    <tr>
      <th scope="col">{text.from}</th><th scope="col">{text.to}</th><th scope="col">{text.slots}</th><th scope="col">
        {text.keys}
      </th><th scope="col">{text.size}</th><th scope="col">{text.time}</th>
    </tr>
  </thead>
  <tbody>
    {#each shown as row, index (index)}
      <tr>
        <td>{@render place(row.source)}</td>
        <td>{@render place(row.target)}</td>
        <td>{formatCount(row.slotCount)}</td>
        {#if row.cost === undefined}<td></td><td></td><td></td>
        {:else}<td>{formatCount(row.cost.keyCount)}</td><td>{formatBytes(row.cost.sizeBytes)}</td><td>
            {formatDuration(row.cost.estimatedMs)}
          </td>{/if}
      </tr>
    {/each}
  </tbody>
</DataTable>
{#if rows.length > shown.length}<button type="button" class="button quiet self-start" onclick={() => (all = true)}>
    {text.more(rows.length - shown.length)}
  </button>{/if}

<style>
  th:nth-child(n + 3),
  td:nth-child(n + 3) {
    padding-right: 0;
    padding-left: 8px;
    text-align: right;
  }

  .place {
    display: inline-flex;
    align-items: center;
    gap: 6px;
  }
</style>
