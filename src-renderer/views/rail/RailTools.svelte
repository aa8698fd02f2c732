<script lang="ts">
  import Icon from '../../components/Icon.svelte'
  import { getApp } from '../../state/app.svelte.ts'

  const app = getApp()
  const text = $derived(app.messages.top)
  const themeIcon = $derived(({ system: 'display', light: 'sun', dark: 'moon' } as const)[app.theme.choice])
  const themeLabel = $derived(text.theme(text.themes[app.theme.choice]))
</script>

<div>
  <button type="button" class="icon-button" data-testid="theme-toggle" onclick={() => app.theme.next()} aria-label={themeLabel} title={themeLabel}>
    <Icon name={themeIcon} />
  </button>
  <button type="button" class="icon-button" data-testid="language-toggle" onclick={() => app.language.toggle()} aria-label={text.language} title={text.language}>
    {text.languageShort}
  </button>
</div>

<style>
  div {
    display: flex;
    justify-content: space-between;
  }
</style>
