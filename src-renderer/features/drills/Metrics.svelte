<script lang="ts">
  interface Figure {
    readonly id: string
    readonly name: string
    /** Undefined until it is known. */
    readonly value: string | undefined
    readonly isBad?: boolean
  }
  const { figures }: { figures: readonly Figure[] } = $props()
</script>

<dl>
  {#each figures as { id, name, value, isBad } (id)}<div>
      <dt class="text-note">{name}</dt>
      <dd class={{ bad: isBad }} data-testid="figure-{id}">{value ?? '–'}</dd>
    </div>{/each}
</dl>

<style>
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-6);
  }

  div {
    display: flex;
    flex-direction: column-reverse;
  }

  dd {
    font-size: var(--text-title);
    font-weight: 700;
  }

  .bad {
    color: var(--bad);
  }
</style>
