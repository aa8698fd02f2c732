<script lang="ts">
  import type { Snippet } from 'svelte'
  import Icon from '../../../ui/Icon.svelte'
  import WithTerms from '../../../ui/WithTerms.svelte'
  import DataTable from '../../../ui/DataTable.svelte'
  import { getLanguage } from '../../../i18n/language.svelte.ts'

  interface Props {
    heading: string
    hint?: string | undefined
    testId: string
    /** A cell of the class `name` takes the width that is left, and one of the class `number` stands at the right. */
    columns: readonly (readonly [label: string, kind?: 'name' | 'number'])[]
    isEmpty: boolean
    /** What to say instead of an empty table. */
    emptyText?: string | undefined
    onsave?: () => void
    tools?: Snippet
    notes?: Snippet
    /** The rows. */
    children: Snippet
  }
  const { heading, hint, testId, columns, isEmpty, emptyText, onsave, tools, notes, children }: Props = $props()
  const i18n = getLanguage()
  const id = $props.id()
</script>

<section data-testid={testId} aria-labelledby={id}>
  <div class="top">
    <h3 class="text-body flex-fill" {id}>{heading}</h3>
    {@render tools?.()}
    {#if onsave}<button
        type="button"
        class="icon-button"
        data-testid="{testId}-save"
        aria-label={i18n.messages.sizes.save(heading)}
        disabled={isEmpty}
        onclick={onsave}
      >
        <Icon name="disk" />CSV
      </button>{/if}
  </div>
  {#if hint}<p class="text-faint text-small"><WithTerms text={hint} /></p>{/if}
  {@render notes?.()}
  {#if !isEmpty}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="rows" role="group" aria-labelledby={id} tabindex="0">
      <DataTable sticky nowrap padding="0 6px">
        <thead>
          <tr>
            {#each columns as [label, kind], at (at)}<th scope="col" class={kind}>{label}</th>{/each}
          </tr>
        </thead>
        <tbody>{@render children()}</tbody>
      </DataTable>
    </div>
  {:else if emptyText}
    <p class="text-faint text-small">{emptyText}</p>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: var(--space-1);
    min-width: 0;
    padding: var(--space-2) var(--space-3) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface-raised);
  }

  .top {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  .icon-button:disabled {
    cursor: default;
    opacity: 0.5;
  }

  .rows {
    max-height: var(--table-height, 300px);
    overflow: auto;
  }

  th {
    background: var(--surface-raised);
  }

  th,
  tbody :global(td) {
    height: 27px;
  }

  .rows :global(.name) {
    width: 100%;
    min-width: 90px;
    max-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
  }
</style>
