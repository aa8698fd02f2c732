<script lang="ts">
  import Term from '../../../ui/Term.svelte'
  import type { TermId } from '../../learn/terms.ts'

  export interface Fact {
    readonly name: string
    readonly value: string
    readonly mono?: boolean
    readonly bad?: boolean
    /** Explains the name when the mouse is over it. */
    readonly title?: string
    /** The term that explains the name. */
    readonly term?: TermId
    /** The term that explains the value. */
    readonly valueTerm?: TermId
  }
  const { facts }: { facts: readonly Fact[] } = $props()
</script>

<dl>
  {#each facts as fact (fact.name)}
    <dt class="text-faint text-small" title={fact.title}>
      {#if fact.term === undefined}{fact.name}{:else}<Term term={fact.term} text={fact.name} />{/if}
    </dt>
    <dd class={{ mono: fact.mono, bad: fact.bad }}>
      {#if fact.valueTerm === undefined}{fact.value}{:else}<Term term={fact.valueTerm} text={fact.value} />{/if}
    </dd>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: fit-content(55%) 1fr;
    gap: 7px var(--space-3);
    align-items: baseline;
  }

  dt {
    min-width: 84px;
    overflow-wrap: anywhere;
  }

  dd {
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .bad {
    color: var(--bad);
    font-weight: 600;
  }
</style>
