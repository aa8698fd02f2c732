<script lang="ts">
  import { getLanguage } from '../../i18n/language.svelte.ts'
  import Icon from '../../ui/Icon.svelte'
  import { getLayout } from '../layout.svelte.ts'
  import { SETTINGS_KEYS, SHORTCUTS_KEYS } from '../palette/shortcuts.ts'
  import { getTheme } from '../theme.svelte.ts'

  const i18n = getLanguage()
  const theme = getTheme()
  const layout = getLayout()
  const text = $derived(i18n.messages.top)
  const themeIcon = $derived(({ system: 'display', light: 'sun', dark: 'moon' } as const)[theme.choice])
  const themeLabel = $derived(text.theme(text.themes[theme.choice]))
  const SHEETS = [
    { sheet: 'settings', icon: 'gear', keys: SETTINGS_KEYS },
    { sheet: 'shortcuts', icon: 'keyboard', keys: SHORTCUTS_KEYS },
    { sheet: 'glossary', icon: 'book', keys: undefined },
  ] as const
</script>

<div data-testid="rail-tools">
  {#each SHEETS as { sheet, icon, keys } (sheet)}
    {const { title } = $derived(i18n.messages[sheet])}
    <button
      type="button"
      class="icon-button"
      data-testid="open-{sheet}"
      aria-label={title}
      title={keys === undefined ? title : `${title} (${keys})`}
      onclick={() => layout.openSheet(sheet)}
    >
      <Icon name={icon} />
    </button>
  {/each}
  <button
    type="button"
    class="icon-button"
    data-testid="theme-toggle"
    onclick={() => theme.next()}
    aria-label={themeLabel}
    title={themeLabel}
  >
    <Icon name={themeIcon} />
  </button>
  <button
    type="button"
    class="icon-button"
    data-testid="language-toggle"
    onclick={() => i18n.toggle()}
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
