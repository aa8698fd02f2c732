<script lang="ts">
  import type { Snippet } from 'svelte'
  import Icon from './Icon.svelte'

  const { tone, code, children }: { tone: 'ok' | 'note' | 'warn' | 'bad'; code: string; children: Snippet } = $props()
</script>

<div class="finding {tone}" data-testid="finding" data-code={code}>
  <Icon name={tone === 'ok' ? 'done' : tone === 'note' ? 'question' : 'alert'} />
  <div>{@render children()}</div>
</div>

<style>
  .finding {
    display: flex;
    gap: var(--space-2);
    padding: var(--space-3);
    border-radius: var(--radius);
    background: var(--surface-hover);
    color: var(--ink-soft);
  }

  .finding :global(svg) {
    flex: none;
    margin-top: 2px;
  }

  .finding > div {
    display: grid;
    gap: var(--space-1);
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .finding :global(p) {
    color: var(--ink-soft);
  }

  .ok {
    background: var(--ok-soft);
    color: var(--ok);
  }

  .warn {
    background: var(--warn-soft);
    color: var(--warn);
  }

  .bad {
    background: var(--bad-soft);
    color: var(--bad);
  }
</style>
