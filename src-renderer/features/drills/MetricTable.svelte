<script lang="ts">
  import type { Snippet } from 'svelte'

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
  <table data-testid={testId}>
    <thead>
      <tr>
        {#each words as name, index (index)}<th scope="col">{name}</th>{/each}
        {#each numbers as name, index (index)}<th scope="col" class="number">{name}</th>{/each}
      </tr>
    </thead>
    {@render children()}
  </table>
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

  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--text-small);
  }

  table :global(:is(th, td)) {
    padding: 5px var(--space-2);
    font-weight: 400;
    text-align: left;
  }

  thead th {
    background: var(--surface-sunken);
    color: var(--ink-soft);
    font-weight: 600;
    vertical-align: bottom;
  }

  table :global(tbody) {
    border-top: 1px solid var(--line);
  }

  table :global(.number) {
    text-align: right;
  }

  table :global(td.number) {
    white-space: nowrap;
  }

  table :global(.bad) {
    color: var(--bad);
    font-weight: 700;
  }

  table :global(tr:has([aria-current='true']) td) {
    background: var(--accent-soft);
  }
</style>
