<script lang="ts">
  import type { Snippet } from 'svelte'
  import type { Fault } from '../../../../src-main/contract/model.ts'
  import Dialog from '../../../ui/Dialog.svelte'
  import { faultText } from './fault-words.ts'
  import { getApp } from '../../../app/app-state.svelte.ts'
  import { causeFaults } from '../sandbox-actions.ts'

  /* The dialog around the fields of a fault. It says in a sentence what they add up to. */
  interface Props {
    title: string
    lead: string
    sandboxId: string
    /** Or why the fields make none. */
    fault: Fault | string
    children: Snippet
  }
  const { title, lead, sandboxId, fault, children }: Props = $props()
  const app = getApp()

  function submit(event: SubmitEvent) {
    event.preventDefault()
    if (typeof fault === 'string') return
    void causeFaults(app, sandboxId, [fault])
    app.layout.closeDialog()
  }
</script>

<Dialog {title} {lead} testId="fault-dialog" onclose={() => app.layout.closeDialog()}>
  <form class="form-stack" onsubmit={submit}>
    {@render children()}
    <p role="status" class={{ problem: typeof fault === 'string' }} data-testid="fault-sentence">
      {typeof fault === 'string' ? fault : faultText(fault, app.messages)}
    </p>
    <footer class="button-row">
      <button type="button" class="button" onclick={() => app.layout.closeDialog()}>{app.messages.app.cancel}</button>
      <button type="submit" class="button primary" data-testid="fault-submit" disabled={typeof fault === 'string'}>
        {app.messages.faults.apply}
      </button>
    </footer>
  </form>
</Dialog>

<style>
  p {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius);
    background: var(--surface-sunken);
    font-weight: 600;
  }
</style>
