<script lang="ts">
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import Icon from '../../../ui/Icon.svelte'
  import type { IconName } from '../../../ui/icons.ts'

  interface Props {
    icon: IconName
    label: string
    /** What the row is about, for a screen reader. */
    subject: string
    isReadOnly: boolean
    whyNot?: string | undefined
    testId: string
    onuse: () => void
  }
  const { icon, label, subject, isReadOnly, whyNot, testId, onuse }: Props = $props()
  const i18n = getLanguage()
  const reason = $derived(isReadOnly ? i18n.messages.errors.READ_ONLY : whyNot)
</script>

<button
  type="button"
  class="icon-button"
  aria-label="{label} {subject.slice(0, 100)}"
  title={reason ?? label}
  disabled={reason !== undefined}
  data-testid={testId}
  onclick={() => onuse()}
>
  <Icon name={icon} size={14} />
</button>

<style>
  button {
    width: 26px;
    min-width: 0;
    height: 26px;
    min-height: 0;
    padding: 0;
    vertical-align: middle;
    outline-offset: -2px;
  }

  button:disabled {
    cursor: default;
    opacity: 0.45;
  }
</style>
