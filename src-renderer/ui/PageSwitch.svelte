<script lang="ts" generics="T extends string">
  import type { Snippet } from 'svelte'

  interface Props {
    label: string
    pages: readonly T[]
    names: Readonly<Record<T, string>>
    selected: T
    testId: string
    onselect: (page: T) => void
    /** A line between the buttons and the page. */
    note?: Snippet
    /** Stands before the buttons, which stay in the middle while there is room. */
    start?: Snippet
    children: Snippet
  }
  const { label, pages, names, selected, testId, onselect, note, start, children }: Props = $props()
</script>

<div class="full-column">
  <nav aria-label={label} class={{ 'with-start': start !== undefined }}>
    {@render start?.()}
    <div class="segmented">
      {#each pages as page (page)}
        <button
          type="button"
          data-testid="{testId}-{page}"
          aria-pressed={selected === page}
          onclick={() => onselect(page)}
        >
          {names[page]}
        </button>
      {/each}
    </div>
  </nav>
  {@render note?.()}
  <div class="page">{@render children()}</div>
</div>

<style>
  nav {
    display: flex;
    flex: none;
    justify-content: safe center;
    padding: var(--space-2) var(--space-4);
    border-bottom: 1px solid var(--line);
    overflow-x: auto;
  }

  @media (width < 1100px) {
    nav :global(.segmented button) {
      padding-inline: 6px;
    }
  }

  .with-start {
    display: grid;
    grid-template-columns: minmax(max-content, 1fr) max-content 1fr;
    align-items: center;
    gap: var(--space-3);
    padding-inline: var(--space-3);
  }

  .page {
    flex: 1;
    min-height: 0;
  }
</style>
