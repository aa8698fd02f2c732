<script lang="ts">
  import type { Snippet } from 'svelte'
  import Icon from './Icon.svelte'
  import type { IconName } from './icons.ts'

  const { icon, title, hint, children }: { icon: IconName; title: string; hint?: string; children?: Snippet } = $props()
</script>

<div class="empty">
  <span class="mark"><Icon name={icon} size={22} /></span>
  <strong>{title}</strong>
  {#if hint}<p>{hint}</p>{/if}
  {@render children?.()}
</div>

<style>
  .empty {
    display: grid;
    place-content: center;
    justify-items: center;
    gap: 6px;
    height: 100%;
    min-height: 0;
    padding: var(--space-4);
    text-align: center;
  }

  .mark {
    display: grid;
    place-items: center;
    width: 40px;
    height: 40px;
    margin-bottom: var(--space-1);
    border: 1px solid var(--line);
    border-radius: 50%;
    background: var(--surface-raised);
    color: var(--accent);
  }

  strong {
    font-size: var(--text-large);
    font-weight: 600;
  }

  p {
    max-width: 46ch;
    color: var(--ink-soft);
    text-wrap: pretty;
  }
</style>
