<script lang="ts">
  import type { Snippet } from 'svelte'

  const { title, lead, testId, children }: { title: string; lead: string; testId: string; children: Snippet } = $props()
</script>

<div class="scroll" data-testid={testId}>
  <div class="page stack-4">
    <div class="stack-1">
      <h2 class="text-large text-strong wrap-anywhere">{title}</h2>
      <p class="text-note">{lead}</p>
    </div>
    {@render children()}
  </div>
</div>

<style>
  .scroll {
    height: 100%;
    overflow-y: auto;
  }

  .page {
    max-width: 780px;
    margin-inline: auto;
    padding: var(--space-4);
  }
</style>
