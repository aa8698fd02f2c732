<script lang="ts" module>
  export const CLIENT_COLUMNS = ['durationMs', 'rate', 'errors', 'moved', 'ask', 'p50Ms', 'p99Ms', 'mostMs'] as const
</script>

<script lang="ts">
  import type { ReshardingReport } from '../../../src-main/contract/model.ts'
  import { formatCount, formatDuration } from '../../../src-main/shared/format.ts'

  /** What the example client has seen in one phase, as cells of a table. */
  const { figures }: { figures: ReshardingReport['phases']['moving'] } = $props()

  function textOf(column: (typeof CLIENT_COLUMNS)[number]): string {
    if (figures === undefined) return '–'
    if (column === 'rate') return formatCount(Math.round((1000 * figures.operations) / Math.max(1, figures.durationMs)))
    return column.endsWith('Ms') ? formatDuration(figures[column]) : formatCount(figures[column])
  }
</script>

{#each CLIENT_COLUMNS as column (column)}<td
    class={['number', { bad: column === 'errors' && Boolean(figures?.errors) }]}
    data-testid={column}
  >
    {textOf(column)}
  </td>{/each}
