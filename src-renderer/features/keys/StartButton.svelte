<script lang="ts">
  import Icon from '../../ui/Icon.svelte'
  import { getLanguage } from '../../i18n/language.svelte.ts'

  const { label, isRunning, isValid, testId }: { label: string; isRunning: boolean; isValid: boolean; testId: string } =
    $props()
  const i18n = getLanguage()
</script>

<button
  type="submit"
  class={['button', { primary: !isRunning }]}
  data-testid="{testId}-{isRunning ? 'stop' : 'start'}"
  formnovalidate={isRunning}
  disabled={!isRunning && !isValid}
>
  <Icon name={isRunning ? 'stop' : 'play'} />{isRunning ? i18n.messages.sizes.stop : label}
</button>
