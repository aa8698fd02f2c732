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
    /** The keys that change, if that is known. */
    key?: string
    otherKey?: string
    /** The label of the confirming button. */
    action: string
    isGrave?: boolean
    isReady?: boolean
    /** Whether closing the dialog ends work that is under way. */
    isStoppable?: boolean
    run: () => Promise<EditResult>
    onclose: () => void
    children: Snippet
  }
  const {
    title,
    lead,
    key,
    otherKey,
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

  /** A write can't be called back, and its end must not surprise a user who has gone on to type elsewhere. */
  const isHeld = $derived(isBusy && !isStoppable)
  let isDismissed = false

  function dismiss() {
    isDismissed = true
    onclose()
  }

  async function submit(event: SubmitEvent) {
    event.preventDefault()
    isBusy = true
    result = undefined
    const answer = await run()
    isBusy = false
    result = answer
    if (answer.outcome === 'done') return isDismissed ? undefined : onclose()
    // The dialog goes when its key does, and the user may have stopped it.
    if (!form?.isConnected) notices.fail({ code: 'REFUSED', message: values.problemOf(answer)! })
  }
</script>

<!-- It stays open, with what was typed, until the edit is done. -->
<Dialog {title} {lead} {isHeld} onclose={dismiss} testId="value-dialog">
  <form
    class="form-stack"
    onsubmit={submit}
    onbeforeinput={(event) => isBusy && event.preventDefault()}
    bind:this={form}
  >
    {@render children()}
    <WritesTo {key} {otherKey} />
    {#if problem}<p class="problem wrap-anywhere" role="alert" data-testid="value-dialog-problem">{problem}</p>{/if}
    <footer class="button-row">
      <span class="waiting flex-fill value-faint" role="status">{isBusy ? i18n.messages.values.waiting : ''}</span>
      <button type="button" class="button" disabled={isHeld} onclick={dismiss}>{i18n.messages.app.cancel}</button>
      <button
        type="submit"
        class={['button primary', { danger: isGrave }]}
        disabled={isBusy || !isReady}
        data-testid="value-dialog-submit"
      >
        {action}
      </button>
    </footer>
  </form>
</Dialog>

<style>
  .waiting {
    align-self: center;
  }
</style>
