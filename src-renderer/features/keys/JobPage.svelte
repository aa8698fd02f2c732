<script lang="ts">
  import type { Snippet } from 'svelte'

  interface Props {
    onsubmit: () => void
    fields: Snippet
    /** Shown in place of the children, which scroll. */
    empty?: Snippet | undefined
    children: Snippet
  }
  const { onsubmit, fields, empty, children }: Props = $props()

  function submit(event: SubmitEvent) {
    event.preventDefault()
    onsubmit()
  }
</script>

<!-- A form that starts a job, above the job's report. -->
<div class="page">
  <form onsubmit={submit}>{@render fields()}</form>
  {#if empty}{@render empty()}{:else}<div class="scroll">{@render children()}</div>{/if}
</div>

<style>
  .page {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
  }

  form {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-start;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-4);
    border-bottom: 1px solid var(--line);
  }

  form > :global(select) {
    width: auto;
  }

  form :global(.button) {
    min-height: 32px;
  }

  .scroll {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--space-3);
    padding: var(--space-3) var(--space-4) var(--space-4);
    overflow-y: auto;
  }
</style>
