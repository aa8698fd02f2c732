<script lang="ts">
  import type { Snippet } from 'svelte'
  import Dialog from '../../../ui/Dialog.svelte'
  import { getLanguage } from '../../../i18n/language.svelte.ts'
  import { getNotices } from '../../../ui/notices-state.svelte.ts'
  import { type EditResult, getValues } from './values.svelte.ts'
  import WritesTo from '../WritesTo.svelte'

  interface Props {
    title: string
    lead?: string
    /** The only key that changes, if that is known. */
    key?: string
    /** The label of the confirming button. */
    action: string
    isGrave?: boolean
    isReady?: boolean
    /** Whether closing the dialog ends work that is under way. */
    isStoppable?: boolean
    /** Once the dialog has closed, the user may be typing elsewhere. The edit's end must then neither open, close nor clear anything. */
    run: (isOpen: () => boolean) => Promise<EditResult>
    onclose: () => void
    children: Snippet
  }
  const {
    title,
    lead,
    key,
    action,
    isGrave = false,
    isReady = true,
    isStoppable = false,
    run,
    onclose,
    children,
  }: Props = $props()
  const values = getValues()
  const notices = getNotices()
  const i18n = getLanguage()
  let result = $state.raw<EditResult>()
  let isBusy = $state(false)
  const problem = $derived(values.problemOf(result))
  let form = $state<HTMLFormElement>()

  let isLeftRunning = false
  let isDismissed = false

  function dismiss() {
    isLeftRunning = isBusy && !isStoppable
    isDismissed = true
    onclose()
  }

  async function submit(event: SubmitEvent) {
    event.preventDefault()
    isBusy = true
    result = undefined
    const [ownTitle, answer] = [title, await run(() => !isDismissed && form?.isConnected === true)]
    isBusy = false
    result = answer
    if (answer.outcome === 'done' && isLeftRunning) notices.tell(ownTitle, i18n.messages.values.lateSuccess, 'warn')
    else if (answer.outcome === 'done') return isDismissed ? undefined : onclose()
    // The dialog goes when its key does, and the user may have closed it.
    else if (!form?.isConnected) notices.fail({ code: 'REFUSED', message: values.problemOf(answer)! })
  }
</script>

<!-- It stays open, with what was typed, until the edit is done. -->
<Dialog {title} {lead} onclose={dismiss} testId="value-dialog">
  <form
    class="form-stack"
    onsubmit={submit}
    onbeforeinput={(event) => isBusy && event.preventDefault()}
    bind:this={form}
  >
    {@render children()}
    <WritesTo {key} />
    {#if problem}<p class="problem wrap-anywhere" role="alert" data-testid="value-dialog-problem">{problem}</p>{/if}
    <footer class="button-row">
      <button type="button" class="button" onclick={dismiss}>
        {i18n.messages.app[isBusy && !isStoppable ? 'close' : 'cancel']}
      </button>
      <button
        type="submit"
        class="button primary"
        class:danger={isGrave}
        disabled={isBusy || !isReady}
        data-testid="value-dialog-submit"
      >
        {action}
      </button>
    </footer>
  </form>
</Dialog>
