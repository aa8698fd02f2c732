<script lang="ts">
  import type { HTMLTableAttributes } from 'svelte/elements'

  interface Props extends HTMLTableAttributes {
    /** The padding of each cell, as in CSS. */
    padding?: string
    /** The header stays in sight while the rows scroll. */
    sticky?: boolean
    /** Columns keep their width, whatever the cells hold. */
    fixed?: boolean
    nowrap?: boolean
    /** In the size of the text around it. */
    large?: boolean
  }

  const {
    padding = '4px 6px',
    sticky,
    fixed,
    nowrap,
    large,
    class: extraClass,
    children,
    ...attributes
  }: Props = $props()
</script>

<!-- The caller gives the head and the rows. A cell with the class `number` is aligned to the right. -->
<table
  class={['data-table', extraClass, { fixed, nowrap, large }]}
  data-sticky={sticky || undefined}
  style:--cell-padding={padding}
  {...attributes}
>
  {@render children?.()}
</table>

<style>
  table {
    width: 100%;
    border-spacing: 0;
    font-size: var(--text-small);
  }

  .fixed {
    table-layout: fixed;
  }

  .nowrap {
    white-space: nowrap;
  }

  .large {
    font-size: inherit;
  }

  /* Without specificity, so that any rule of the caller wins. */
  :global(:where(.data-table :is(th, td))) {
    padding: var(--cell-padding);
    border-bottom: 1px solid var(--line);
    font-weight: 400;
    text-align: left;
  }

  :global(:where(.data-table thead th)) {
    color: var(--ink-soft);
    font-size: var(--text-small);
    font-weight: 600;
  }

  :global(:where(.data-table[data-sticky] thead th)) {
    position: sticky;
    z-index: 1;
    top: 0;
    background: var(--surface-sunken);
  }

  :global(:where(.data-table .number)) {
    text-align: right;
  }

  :global(:where(.data-table td.number)) {
    white-space: nowrap;
  }
</style>
