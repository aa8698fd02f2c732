<script lang="ts" generics="Kind extends string">
  import { formatCount } from '../../../src-main/shared/format.ts'

  interface Props {
    label: string
    chips: readonly {
      readonly kind: Kind
      readonly name: string
      readonly count: number
      readonly tone?: string
      readonly hint?: string
    }[]
    selected: Kind
    testId: string
    onselect: (kind: Kind) => void
  }
  const { label, chips, selected, testId, onselect }: Props = $props()
</script>

<div role="group" aria-label={label}>
  {#each chips as { kind, name, count, tone, hint } (kind)}
    <button
      type="button"
      data-testid="{testId}-{kind}"
      data-count={count}
      title={hint}
      aria-pressed={selected === kind}
      onclick={() => onselect(kind)}
    >
      {#if tone}<i style:background="var(--{tone})"></i>{/if}{name} <span>{formatCount(count)}</span>
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    gap: var(--space-1);
  }

  button {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    height: 24px;
    padding: 0 9px;
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--surface-raised);
    font-size: var(--text-small);
    white-space: nowrap;
    cursor: pointer;
  }

  button:hover {
    border-color: var(--line-strong);
  }

  button[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-soft);
  }

  i {
    width: 7px;
    height: 7px;
    border-radius: 50%;
  }

  span {
    color: var(--ink-soft);
  }
</style>
