<script lang="ts">
  import Icon from '../../ui/Icon.svelte'
  import { getApp } from '../app-state.svelte.ts'
  import { SETTINGS_KEYS, SHORTCUTS_KEYS } from '../palette/shortcuts.ts'

  const app = getApp()
  const text = $derived(app.messages.top)
  const themeIcon = $derived(({ system: 'display', light: 'sun', dark: 'moon' } as const)[app.theme.choice])
  const themeLabel = $derived(text.theme(text.themes[app.theme.choice]))
  const SHEETS = [
    { sheet: 'settings', icon: 'gear', keys: SETTINGS_KEYS },
    { sheet: 'shortcuts', icon: 'keyboard', keys: SHORTCUTS_KEYS },
    { sheet: 'glossary', icon: 'book', keys: undefined },
  ] as const
</script>

<div data-testid="rail-tools">
  {#each SHEETS as { sheet, icon, keys } (sheet)}
    {@const { title } = app.messages[sheet]}
    <button
      type="button"
      class="icon-button"
      data-testid="open-{sheet}"
      aria-label={title}
      title={keys === undefined ? title : `${title} (${keys})`}
      onclick={() => app.layout.openSheet(sheet)}
    >
      <Icon name={icon} />
    </button>
  {/each}
  <button
    type="button"
    class="icon-button"
    data-testid="theme-toggle"
    onclick={() => app.theme.next()}
    aria-label={themeLabel}
    title={themeLabel}
  >
    <Icon name={themeIcon} />
  </button>
  <button
    type="button"
    class="icon-button"
    data-testid="language-toggle"
    onclick={() => app.language.toggle()}
    aria-label={text.language}
    title={text.language}
  >
    {text.languageShort}
  </button>
</div>

<style>
  div {
    display: flex;
    justify-content: space-between;
  }
</style>
