<script lang="ts">
  import type { Snippet } from 'svelte'

  const { heading, testId, tools, children }: { heading: string; testId: string; tools?: Snippet; children: Snippet } =
    $props()
  const id = $props.id()
</script>

<section aria-labelledby={id} data-testid={testId}>
  <div class="head">
    <h2 class="text-large" {id}>{heading}</h2>
    {@render tools?.()}
  </div>
  {@render children()}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-large);
    background: var(--surface);
  }

  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-4);
  }
</style>
