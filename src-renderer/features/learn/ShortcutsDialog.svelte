<script lang="ts">
  import Dialog from '../../ui/Dialog.svelte'
  import { getLayout } from '../../app/layout.svelte.ts'
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import { shortcutGroups } from './shortcut-groups.ts'

  const i18n = getLanguage()
  const layout = getLayout()
  const text = $derived(i18n.messages.shortcuts)
</script>

<Dialog title={text.title} testId="shortcuts" wide="all" onclose={() => layout.closeDialog()}>
  <div class="groups">
    {#each shortcutGroups(i18n.messages) as { id, rows } (id)}
      <section data-testid="shortcuts-{id}">
        <h3 class="eyebrow">{text.groups[id]}</h3>
        <dl>
          {#each rows as { name, keys } (name)}
            <div>
              <dt>{name}</dt>
              <dd>
                {#each keys as key (key)}<kbd>{key}</kbd>{/each}
              </dd>
            </div>
          {/each}
        </dl>
      </section>
    {/each}
  </div>
</Dialog>

<style>
  .groups {
    columns: 270px;
    column-gap: var(--space-6);
  }

  section {
    padding-bottom: var(--space-3);
    break-inside: avoid;
  }

  dl > div {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--space-2);
    padding: 2px 0;
  }

  dd {
    display: flex;
    flex: none;
    gap: 3px;
  }

  kbd {
    padding-block: 0;
    white-space: nowrap;
  }
</style>
