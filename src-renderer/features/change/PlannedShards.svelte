<script lang="ts">
  import type { ChangePreview } from '../../../src-main/contract/trib.ts'
  import Icon from '../../ui/Icon.svelte'
  import { plannedShards } from './jobs.ts'
  import { formatSlotRanges } from '../../ui/slot-ranges.ts'
  import DataTable from '../../ui/DataTable.svelte'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  /** A new cluster: who gets which slots, and what the loss of a machine would mean. */
  const { layout }: { layout: NonNullable<ChangePreview['layout']> } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.jobs.create)
</script>

<DataTable large padding="4px 8px 4px 0" data-testid="change-layout">
  <thead>
    <tr>
      <th>{i18n.messages.changes.map.slots}</th><th>{text.primary}</th><th>{text.itsReplicas}</th><th>
        {text.ifHostFails}
      </th>
    </tr>
  </thead>
  <tbody>
    {#each plannedShards(layout) as { slotRanges, primary, replicas, outlivesHost } (primary)}
      <tr>
        <td class="mono wrap-anywhere">{formatSlotRanges(slotRanges, 1).text}</td>
        <td class="mono wrap-anywhere">{primary}</td>
        <td class="mono wrap-anywhere">
          {#each replicas as replica (replica)}<div>{replica}</div>{:else}–{/each}
        </td>
        <td class="wrap-anywhere">
          <span class={['flex-row-tight', { lost: !outlivesHost }]}>
            <Icon name={outlivesHost ? 'done' : 'alert'} size={14} />{outlivesHost ? text.outlives : text.lost}
          </span>
        </td>
      </tr>
    {/each}
  </tbody>
</DataTable>

<style>
  .lost {
    color: var(--warn);
  }
</style>
