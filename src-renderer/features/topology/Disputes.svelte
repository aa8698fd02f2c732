<script lang="ts">
  import { beliefText } from './belief-words.ts'
  import { partiesOf, type ViewMatrix } from './view-matrix.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { matrix, nameOf }: { matrix: ViewMatrix; nameOf: (nodeId: string) => string } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.views)
  const NAMES_SHOWN = 6
  const ROWS_SHOWN = 40
  const rows = $derived(matrix.rows.filter((row) => row.disputed.length > 0).slice(0, ROWS_SHOWN))

  function names(viewerIds: readonly string[]): string {
    return text.viewers(
      viewerIds.slice(0, NAMES_SHOWN).map(nameOf).join(', '),
      Math.max(0, viewerIds.length - NAMES_SHOWN),
    )
  }
</script>

{#if rows.length > 0}
  <section data-testid="disputes">
    <h3 class="eyebrow">{text.words}</h3>
    <dl>
      {#each rows as row (row.nodeId)}
        {#each row.disputed as aspect (aspect)}
          <dt class="text-soft"><code>{nameOf(row.nodeId)}</code> {text.aspects[aspect]}</dt>
          <dd>
            {#each partiesOf(matrix, row, aspect) as party, index (index)}
              <span>
                {text.statement(names(party.viewerIds), beliefText(aspect, party.belief, i18n.messages, nameOf))}
              </span>
            {/each}
          </dd>
        {/each}
      {/each}
    </dl>
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: var(--space-2);
    padding-top: var(--space-4);
  }

  dl {
    display: grid;
    grid-template-columns: minmax(120px, auto) minmax(0, 1fr);
    gap: 6px var(--space-4);
  }

  dd {
    display: grid;
    gap: 2px;
    overflow-wrap: anywhere;
  }
</style>
