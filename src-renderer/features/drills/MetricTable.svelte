<script lang="ts">
  import type { Snippet } from 'svelte'
  import DataTable from '../../ui/DataTable.svelte'

  interface Props {
    label: string
    /** Whether the label stands above the table. Otherwise only screen readers get it. */
    isHeaded?: boolean
    note?: string
    /** The columns of words, and after them those of numbers. Cells with numbers have the class `number`. */
    words: readonly string[]
    numbers: readonly string[]
    testId: string
    /** One or more `tbody`. */
    children: Snippet
  }
  const { label, isHeaded = false, note, words, numbers, testId, children }: Props = $props()
</script>

{#if isHeaded}<h3>
    {label}{#if note}<span>{note}</span>{/if}
  </h3>{/if}
<!-- The keyboard can scroll it sideways. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div role="group" tabindex="0" aria-label={label}>
  <DataTable padding="5px 8px" data-testid={testId}>
    <thead>
      <tr>
        {#each words as name, index (index)}<th scope="col">{name}</th>{/each}
        {#each numbers as name, index (index)}<th scope="col" class="number">{name}</th>{/each}
      </tr>
    </thead>
    {@render children()}
  </DataTable>
</div>

<style>
  h3 {
    margin-top: var(--space-2);
    font-size: var(--text-large);
  }

  h3 span {
    margin-left: var(--space-2);
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 400;
  }

  div {
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-raised);
    overflow-x: auto;
  }

  thead th {
    background: var(--surface-sunken);
    vertical-align: bottom;
  }

  /* Lines separate the groups of rows. */
  div :global(tbody:last-child tr > *),
  div :global(tbody tr:not(:last-child) > *) {
    border-bottom: 0;
  }

  div :global(.bad) {
    color: var(--bad);
    font-weight: 700;
  }

  div :global(tr:has([aria-current='true']) td) {
    background: var(--accent-soft);
  }
</style>
