<script lang="ts" generics="T extends string">
  interface Props {
    label: string
    names: Readonly<Record<T, string>>
    chosen: T
    testId: string
    onchoose: (choice: T) => void
  }
  const { label, names, chosen, testId, onchoose }: Props = $props()
</script>

<div class="segmented" role="group" aria-label={label}>
  {#each Object.keys(names) as T[] as choice (choice)}
    <button
      type="button"
      data-testid="{testId}-{choice}"
      aria-pressed={choice === chosen}
      onclick={() => onchoose(choice)}
    >
      {names[choice]}
    </button>
  {/each}
</div>

<style>
  .segmented button[aria-pressed='true'] {
    background: var(--accent);
    color: var(--accent-ink);
  }
</style>
