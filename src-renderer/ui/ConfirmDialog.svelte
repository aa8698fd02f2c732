<script lang="ts">
  import { getLanguage } from '../i18n/language.svelte.ts'
  import Dialog from './Dialog.svelte'

  interface Props {
    title: string
    lead: string
    /** The label of the confirming button. */
    action: string
    /** Whether the action cannot be undone. */
    grave?: boolean
    testId: string
    onclose: () => void
    onconfirm: () => void
  }
  const { title, lead, action, grave = false, testId, onclose, onconfirm }: Props = $props()
  const i18n = getLanguage()

  function confirm() {
    onclose()
    onconfirm()
  }
</script>

<Dialog {title} {lead} {testId} {onclose}>
  <footer class="button-row">
    <button type="button" class="button" onclick={onclose}>{i18n.messages.app.cancel}</button>
    <button type="button" class="button primary" class:danger={grave} data-testid="{testId}-confirm" onclick={confirm}>
      {action}
    </button>
  </footer>
</Dialog>
