<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { ConnectionInfo } from '../../src-main/contract/model.ts'
  import { getLanguage } from '../i18n/language.svelte.ts'
  import Dialog from './Dialog.svelte'
  import TypedName from './TypedName.svelte'

  interface Props {
    title: string
    lead: string
    /** The label of the confirming button. */
    action: string
    /** Whether the action cannot be undone. */
    grave?: boolean
    /** In production its name has to be typed. */
    connection?: Pick<ConnectionInfo, 'name' | 'environment'> | undefined
    testId: string
    onclose: () => void
    onconfirm: () => void
    children?: Snippet
  }
  const { title, lead, action, grave = false, connection, testId, onclose, onconfirm, children }: Props = $props()
  const i18n = getLanguage()
  let isNamed = $state(false)

  function confirm(event: SubmitEvent) {
    event.preventDefault()
    onclose()
    onconfirm()
  }
</script>

<Dialog {title} {lead} {testId} {onclose}>
  <form class="form-stack" onsubmit={confirm}>
    {@render children?.()}
    {#if connection !== undefined}<TypedName
        {connection}
        testId="{testId}-name"
        autofocus
        onjudged={(isRight) => (isNamed = isRight)}
      />{/if}
    <footer class="button-row">
      <button type="button" class="button" onclick={onclose}>{i18n.messages.app.cancel}</button>
      <button
        type="submit"
        class={['button primary', { danger: grave }]}
        data-testid="{testId}-confirm"
        disabled={connection !== undefined && !isNamed}
      >
        {action}
      </button>
    </footer>
  </form>
</Dialog>
