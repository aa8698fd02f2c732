<script lang="ts">
  import type { ImportPreview, ImportRow } from '../../../src-main/contract/connection-import.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import Failure from '../../ui/Failure.svelte'
  import Icon from '../../ui/Icon.svelte'
  import type { Importer } from './importer.svelte.ts'

  const { importer, preview, onsave }: { importer: Importer; preview: ImportPreview; onsave: () => void } = $props()
  const i18n = getLanguage()
  const text = $derived(i18n.messages.importing)
  const render = $derived(i18n.messages.render)
  const canBeTaken = ({ verdict }: ImportRow) => verdict === 'new'
  const isTaken = (row: ImportRow, index: number) => canBeTaken(row) && !importer.leftOut.includes(index)
  const takenCount = $derived(preview.rows.filter(isTaken).length)
  const countOf = (verdict: ImportRow['verdict']) => preview.rows.filter((row) => row.verdict === verdict).length
</script>

<!-- The button that had the focus is gone. -->
<section class="stack-2" data-testid="import-preview" tabindex="-1" {@attach (section) => section.focus()}>
  <ul>
    {#each preview.rows as row, index (index)}
      <li data-testid="import-row" data-verdict={row.verdict}>
        <label class="check">
          <input
            type="checkbox"
            disabled={!canBeTaken(row)}
            checked={isTaken(row, index)}
            onchange={({ currentTarget }) => importer.tick(index, currentTarget.checked)}
          />
          <span class="flex-fill">
            <strong>{render(row.name)}</strong>
            {#if row.group}<span class="mark"><Icon name="folder" size={12} />{row.group}</span>{/if}
            {#if row.environment !== 'none'}<b class="mark" style:color="var(--environment-{row.environment})">
                {i18n.messages.rail.environments[row.environment]}
              </b>{/if}
          </span>
          <span class={['no-wrap text-strong', { 'text-bad': row.verdict === 'refused' }]}>
            {text.verdicts[row.verdict]}
          </span>
        </label>
        <div class="details text-small">
          {#if row.facts.length > 0}<p>{row.facts.map((fact) => render(fact)).join(' · ')}</p>{/if}
          {#each row.warnings as warning, at (at)}
            <p class={['warning', { 'text-warn': row.verdict !== 'refused', 'text-bad': row.verdict === 'refused' }]}>
              <Icon name="alert" size={12} /><span>{render(warning)}</span>
            </p>
          {/each}
          {#each row.notes as note, at (at)}<p class="text-soft">{render(note)}</p>{/each}
        </div>
      </li>
    {/each}
  </ul>
  {#each preview.notes as note, at (at)}<p class="text-note">{render(note)}</p>{/each}
  {#if importer.failure}<Failure failure={importer.failure} />{/if}
</section>
<footer>
  <span class="flex-fill text-soft" role="status" data-testid="import-tally">
    {text.tally(countOf('new'), countOf('duplicate'), countOf('refused'))}
  </span>
  <button type="button" class="button" data-testid="import-cancel" onclick={() => void importer.next()}>
    {importer.waiting.length > 0 ? text.nextFile : i18n.messages.app.cancel}
  </button>
  <button
    type="button"
    class="button primary"
    data-testid="import-now"
    disabled={takenCount === 0 || importer.isBusy}
    onclick={onsave}
  >
    {text.submit(takenCount)}
  </button>
</footer>

<style>
  section {
    min-width: 0;
    outline: none;
    overflow-wrap: anywhere;
  }

  li {
    padding: var(--space-2) 0;
    border-top: 1px solid var(--line);
  }

  .mark {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    margin-left: var(--space-2);
  }

  .details {
    display: grid;
    gap: 2px;
    padding-left: var(--space-6);
  }

  .warning {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: baseline;
    gap: var(--space-1);
  }

  footer {
    position: sticky;
    bottom: 0;
    display: flex;
    align-items: center;
    gap: var(--space-2);
    margin: 0 calc(-1 * var(--space-5)) calc(-1 * var(--space-5));
    padding: var(--space-3) var(--space-5);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
</style>
