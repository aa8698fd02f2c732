<script lang="ts">
  import { getLanguage } from '../i18n/language.svelte.ts'
  import Icon from './Icon.svelte'
  import { getNotices } from './notices-state.svelte.ts'

  interface Props {
    /** Undefined if there is nothing to copy after all. */
    text: () => string | Promise<string | undefined>
    label: string
    showLabel?: boolean
    /** Some words of the label, where all of it would be too long. */
    shownLabel?: string | undefined
  }
  const { text, label, showLabel = false, shownLabel = showLabel ? label : undefined }: Props = $props()
  const notices = getNotices()
  const i18n = getLanguage()
  const SHOWN_MS = 1_600
  let copied = $state(false)

  async function copy() {
    try {
      const content = await text()
      if (content === undefined) return
      await navigator.clipboard.writeText(content)
    } catch (error) {
      notices.fail({ code: 'REFUSED', message: error instanceof Error ? error.message : String(error) })
      return
    }
    copied = true
    setTimeout(() => (copied = false), SHOWN_MS)
  }
</script>

<button
  type="button"
  class="icon-button"
  onclick={copy}
  aria-label={copied && shownLabel !== undefined ? undefined : label}
  title={label}
>
  <Icon name={copied ? 'done' : 'copy'} size={14} />
  {#if shownLabel !== undefined}<span>{copied ? i18n.messages.app.copied : shownLabel}</span>{/if}
</button>
<span class="visually-hidden" role="status">{copied ? i18n.messages.app.copied : ''}</span>
