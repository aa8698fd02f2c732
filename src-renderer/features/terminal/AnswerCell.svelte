<script lang="ts">
  import { getApp } from '../../app/app-state.svelte.ts'

  const { value, odd }: { value: string | null; odd: boolean } = $props()
  const text = $derived(getApp().messages.answers)
</script>

<span class={['cell mono', { odd }]}>
  {#if odd}<span aria-hidden="true">≠</span>
    <span class="visually-hidden">{text.odd}: </span>{/if}{#if value === null}<i class="text-faint">
      {text.missing}
    </i>{:else}{value}{/if}
</span>

<style>
  .cell {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }

  .odd {
    color: var(--warn);
    font-weight: 600;
  }
</style>
