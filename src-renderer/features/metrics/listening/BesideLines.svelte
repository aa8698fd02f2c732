<script lang="ts">
  import type { Snippet } from 'svelte'

  const { side, children }: { side: Snippet; children: Snippet } = $props()
</script>

<!-- The layout of both pages: controls at the left, lines at the right. -->
<div class="page">
  <div class="scroll">{@render side()}</div>
  {@render children()}
</div>

<style>
  .page {
    display: grid;
    grid-template: minmax(0, 1fr) / clamp(300px, 30%, 380px) minmax(0, 1fr);
    height: 100%;
  }

  .scroll {
    --table-height: 190px;

    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--space-4);
    padding: var(--space-3);
    border-right: 1px solid var(--line);
    overflow-y: auto;
    overflow-wrap: anywhere;
  }

  .scroll :global(.part) {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
  }

  .scroll :global(.part h3) {
    font-size: var(--text-body);
  }

  .scroll :global(.across) {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  .scroll :global(.hint) {
    color: var(--ink-faint);
    font-size: var(--text-small);
  }

  .scroll :global(.hint.warn) {
    color: var(--warn);
  }
</style>
